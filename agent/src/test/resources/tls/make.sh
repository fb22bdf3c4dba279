#!/usr/bin/env bash
# Makes the certificates and keys of the tests anew, in every form of key that is around. Needs openssl 3.
set -euo pipefail
cd "$(dirname "$0")"
days=36500

authority() { # name, further options
  openssl req -x509 -newkey rsa:2048 -nodes -keyout "$1.key" -out "$1.crt" -days $days -subj "/CN=$1" "${@:2}" 2>/dev/null
}

signed() { # name, authority, subject alternative names, further options of x509
  openssl req -new -key "$1.key" -subj "/CN=$1" -out "$1.csr"
  openssl x509 -req -in "$1.csr" -CA "$2.crt" -CAkey "$2.key" -CAcreateserial -out "$1.crt" \
    -extfile <(printf 'subjectAltName=%s\n' "$3") "${@:4}" 2>/dev/null
}

authority authority
authority stranger-authority
authority self-signed -addext subjectAltName=DNS:prometheus.monitoring
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout api-server.key -out api-server.crt -days $days \
  -subj /CN=api -addext subjectAltName=IP:127.0.0.1 2>/dev/null # self-signed
hosts=DNS:localhost,IP:127.0.0.1,IP:::1
openssl ecparam -name prime256v1 -genkey -noout -out server.key # SEC 1
signed server authority $hosts -days $days
openssl genrsa -traditional -out server-rsa.key 2048 2>/dev/null # PKCS#1
signed server-rsa authority $hosts -days $days
openssl genpkey -algorithm ed25519 -out server-ed25519.key
signed server-ed25519 authority $hosts -days $days
for client in client expired stranger; do
  openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out $client.key # PKCS#8
done
signed client authority DNS:prometheus.monitoring,IP:2001:db8::1 -days $days
signed stranger stranger-authority DNS:prometheus.monitoring -days $days
openssl req -new -key expired.key -subj /CN=expired -out expired.csr
mkdir -p ca && : >ca/index.txt && echo 01 >ca/serial
openssl ca -batch -notext -config <(printf '%s\n' '[ca]' 'default_ca=x' '[x]' 'dir=ca' 'database=ca/index.txt' \
  'serial=ca/serial' 'new_certs_dir=ca' 'default_md=sha256' 'policy=p' '[p]' 'commonName=supplied') \
  -cert authority.crt -keyfile authority.key -startdate 20200101000000Z -enddate 20200201000000Z \
  -extfile <(echo subjectAltName=DNS:prometheus.monitoring) -extensions default -in expired.csr -out expired.crt 2>/dev/null
openssl pkcs8 -topk8 -in server.key -passout pass:secret -out encrypted.key
rm -rf ca ./*.csr ./*.srl authority.key stranger-authority.key
