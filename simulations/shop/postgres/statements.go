package postgres

// A page shows these constants by name: "<!-- begin sql readWithToken writeWithToken -->". $1 is always the event.

// The schema.
const (
	createEvents  = `CREATE TABLE events (id bigint PRIMARY KEY, stock int NOT NULL)`
	createTickets = `CREATE TABLE tickets (event_id bigint NOT NULL, buyer text NOT NULL)`
	addFence      = `ALTER TABLE events ADD fence bigint NOT NULL DEFAULT 0`
	addVersion    = `ALTER TABLE events ADD version bigint NOT NULL DEFAULT 0`
	addUniqueKey  = `ALTER TABLE tickets ADD UNIQUE (event_id, buyer)`
)

// The statements of shop.Tx.
const (
	readStock  = `SELECT stock FROM events WHERE id = $1`
	writeStock = `UPDATE events SET stock = $2 WHERE id = $1`
	hasTicket  = `SELECT EXISTS (SELECT FROM tickets WHERE event_id = $1 AND buyer = $2)`

	// Without ON CONFLICT, a duplicate would abort the whole transaction.
	addTicket = `INSERT INTO tickets (event_id, buyer) VALUES ($1, $2)
ON CONFLICT DO NOTHING`
)

// readAndLock locks the row until the transaction ends.
const readAndLock = `SELECT stock FROM events WHERE id = $1 FOR UPDATE`

// The schema and the statements of shop.WalletTx. Here, $1 is the wallet.
const (
	// A cast to this type makes debit fail for a negative amount. A condition in WHERE would change no row instead,
	// which the caller could not tell from a balance that is too low. Use CAST, because -1::nonnegative checks only 1.
	createNonnegative = `CREATE DOMAIN nonnegative AS int CHECK (VALUE >= 0)`

	createWallets = createNonnegative + `; CREATE TABLE wallets (id bigint PRIMARY KEY, balance int NOT NULL)`
	createOrders  = `CREATE TABLE orders (wallet_id bigint NOT NULL, id text PRIMARY KEY)`

	// The statement names its unique key, so that PostgreSQL refuses it on a table without that key.
	addOrder = `INSERT INTO orders (wallet_id, id) VALUES ($1, $2)
ON CONFLICT (id) DO NOTHING`

	removeOrder = `DELETE FROM orders WHERE wallet_id = $1 AND id = $2`
	debit       = `UPDATE wallets SET balance = balance - CAST($2 AS nonnegative)
WHERE id = $1 AND balance >= $2`
	credit = `UPDATE wallets SET balance = balance + $2 WHERE id = $1`
)

// A service that cannot trust a repeated request stores the amount, and compares it. shop.WalletTx cannot do that.
const (
	addAmount = `ALTER TABLE orders ADD amount int`

	addOrderWithAmount = `INSERT INTO orders (wallet_id, id, amount) VALUES ($1, $2, $3)
ON CONFLICT (id) DO NOTHING`
	isSameOrder = `SELECT wallet_id = $1 AND amount = $3 FROM orders WHERE id = $2`
)

// The last lesson claims a single-use token before it spends it.
const (
	createTokens = `CREATE TABLE tokens (token text PRIMARY KEY, claimed boolean NOT NULL DEFAULT false)`
	claimToken   = `UPDATE tokens SET claimed = true WHERE token = $1 AND NOT claimed`
)

// The statements that shop.GuardedTx adds.
const (
	decrementStock = `UPDATE events SET stock = stock - 1 WHERE id = $1 AND stock > 0`

	readWithVersion = `SELECT stock, version FROM events WHERE id = $1`
	writeIfVersion  = `UPDATE events SET stock = $3, version = version + 1
WHERE id = $1 AND version = $2`

	readWithToken  = `UPDATE events SET fence = $2 WHERE id = $1 AND fence <= $2 RETURNING stock`
	writeWithToken = `UPDATE events SET fence = $2, stock = $3 WHERE id = $1 AND fence <= $2`
)
