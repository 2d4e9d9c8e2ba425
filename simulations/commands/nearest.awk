# Prints the target of make that is most like a mistyped one: awk -f nearest.awk stgae3 stage% race. "%" stands for a number.
# It prints nothing if none is alike.
#
# With -v match_by=same or -v match_by=near, the first argument lists variables as they were typed, and the others are the
# right names. It prints "typed:RIGHT" for those that match, by the rules of sameWord or nearest in spelling.go.

# distance counts the letters to insert, delete, replace or swap with their neighbour.
function distance(a, b,    i, j, cost, d) {
	for (i = 0; i <= length(a); i++) d[i, 0] = i
	for (j = 0; j <= length(b); j++) d[0, j] = j
	for (i = 1; i <= length(a); i++) {
		for (j = 1; j <= length(b); j++) {
			cost = substr(a, i, 1) != substr(b, j, 1)
			d[i, j] = least(d[i-1, j] + 1, least(d[i, j-1] + 1, d[i-1, j-1] + cost))
			if (i > 1 && j > 1 && substr(a, i, 1) == substr(b, j-1, 1) && substr(a, i-1, 1) == substr(b, j, 1))
				d[i, j] = least(d[i, j], d[i-2, j-2] + 1)
		}
	}
	return d[length(a), length(b)]
}

function least(a, b) { return a < b ? a : b }

function letters(name) {
	gsub(/[_-]/, "", name)
	return toupper(name)
}

function singular(name) {
	name = letters(name)
	if (!sub(/IES$/, "Y", name)) sub(/S$/, "", name)
	return name
}

function nearestVariable(typed,    i, d, fewest, found) {
	fewest = match_by == "same" ? 1 : 3
	for (i = 2; i < ARGC; i++) {
		d = least(distance(letters(typed), letters(ARGV[i])), distance(singular(typed), singular(ARGV[i])))
		if (d < fewest && d <= length(letters(ARGV[i])) / 3) {
			fewest = d
			found = ARGV[i]
		}
	}
	return found
}

function nearestTarget(typed,    i, d, number, limit, target, found) {
	number = match(typed, /[0-9]+$/) ? substr(typed, RSTART) : 1
	limit = (length(typed) + 1) / 3
	for (i = 2; i < ARGC; i++) {
		target = ARGV[i]
		sub(/%/, number, target)
		d = distance(typed, target)
		if (d < limit) {
			limit = d
			found = target
		}
	}
	return found
}

BEGIN {
	count = split(match_by ? ARGV[1] : "", names, " ")
	for (n = 1; n <= count; n++) {
		right = nearestVariable(names[n])
		if (right != "") print names[n] ":" right
	}
	if (!match_by && (right = nearestTarget(tolower(ARGV[1]))) != "") print right
}
