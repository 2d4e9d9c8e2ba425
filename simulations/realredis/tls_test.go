//go:build unix && long

package realredis_test

import (
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/realredis"
)

func TestContractOverTLS(t *testing.T) {
	t.Parallel()
	cert, key, roots := certificate(t)
	// With RESP3, go-redis mistakes the TLS session ticket for a push message, and hangs.
	s := realredis.StartWith(t, redis.Options{TLSConfig: &tls.Config{RootCAs: roots}, Protocol: 2},
		"--tls-cert-file", cert, "--tls-key-file", key, "--tls-ca-cert-file", cert, "--tls-auth-clients", "no")
	plain := autoClose(t, redis.NewClient(&redis.Options{Addr: s.Addr(), MaxRetries: -1, DialerRetries: 1}))
	require.Error(t, plain.Ping(t.Context()).Err(), "the server accepts only TLS")
	testAllContracts(t, asRedis(s).Connect)
}

// certificate writes the certificate that Go uses in its own tests for 127.0.0.1. It returns the files, and
// the roots that a client needs.
func certificate(t *testing.T) (cert, key string, roots *x509.CertPool) {
	server := httptest.NewTLSServer(nil)
	defer server.Close()
	private, err := x509.MarshalPKCS8PrivateKey(server.TLS.Certificates[0].PrivateKey)
	require.NoError(t, err)
	folder := t.TempDir()
	cert, key = filepath.Join(folder, "cert.pem"), filepath.Join(folder, "key.pem")
	for file, block := range map[string]*pem.Block{
		cert: {Type: "CERTIFICATE", Bytes: server.Certificate().Raw},
		key:  {Type: "PRIVATE KEY", Bytes: private},
	} {
		require.NoError(t, os.WriteFile(file, pem.EncodeToMemory(block), 0o600))
	}
	roots = x509.NewCertPool()
	roots.AddCert(server.Certificate())
	return cert, key, roots
}
