# shellcheck shell=bash
# Runs a real API server without nodes on loopback, with the lab's versions of its programs. Needs micromamba and openssl.

# Puts kubectl and helm on the PATH, and sets KUBECONFIG to an administrator. The server ends with the script, and $work is removed.
start_api_server() {
  local packages programs ports
  mapfile -t packages < <(awk '$1 == "conda-forge" && $2 ~ /^(kubernetes-(server|client|helm)|etcd)=/ { print $2 }' "${BASH_SOURCE%/*}/../../agent/lab/vm/node/packages.txt")
  programs=${XDG_CACHE_HOME:-$HOME/.cache}/kubepods-exporter/kubernetes-$(sha256sum <<<"${packages[*]}" | cut -c1-12)
  mkdir -p "${programs%/*}"
  (
    flock 9 # two checks may start at once
    [[ -x $programs/bin/kube-apiserver ]] || micromamba create -y -q -p "$programs" -c conda-forge "${packages[@]}" >/dev/null
  ) 9>"$programs.lock"
  work=$(mktemp -d)
  trap 'kill -KILL $(jobs -p) 2>/dev/null; wait 2>/dev/null; rm -r "$work"' EXIT
  export PATH=$programs/bin:$PATH KUBECONFIG=$work/kubeconfig KUBECACHEDIR=$work/cache

  read -ra ports < <(python3 -c 'import socket; print(*(each.getsockname()[1] for each in [socket.create_server(("127.0.0.1", 0)) for _ in range(3)]))')
  local token=$RANDOM$RANDOM$RANDOM$RANDOM etcd=http://127.0.0.1:${ports[0]}
  openssl req -x509 -newkey rsa:2048 -nodes -keyout "$work/key" -out "$work/crt" -subj /CN=api -addext subjectAltName=IP:127.0.0.1 2>"$work/log"
  echo "$token,admin,1,system:masters" >"$work/tokens"
  cat >"$KUBECONFIG" <<END
current-context: check
contexts: [{name: check, context: {cluster: check, user: admin}}]
clusters: [{name: check, cluster: {server: "https://127.0.0.1:${ports[2]}", certificate-authority: crt}}]
users: [{name: admin, user: {token: "$token"}}]
END
  chmod 600 "$KUBECONFIG"
  etcd --data-dir "$work/etcd" --listen-client-urls "$etcd" --advertise-client-urls "$etcd" --listen-peer-urls "http://127.0.0.1:${ports[1]}" &>>"$work/log" &
  # With etcd 3.4, the two features that are switched off fail and retry all the time.
  kube-apiserver --etcd-servers="$etcd" --bind-address=127.0.0.1 --advertise-address=127.0.0.1 --secure-port="${ports[2]}" \
    --tls-cert-file="$work/crt" --tls-private-key-file="$work/key" --token-auth-file="$work/tokens" --authorization-mode=RBAC \
    --service-account-issuer=check --service-account-key-file="$work/key" --service-account-signing-key-file="$work/key" \
    --service-cluster-ip-range=10.96.0.0/16 --allow-privileged --endpoint-reconciler-type=none \
    --feature-gates=SizeBasedListCostEstimate=false,DetectCacheInconsistency=false &>>"$work/log" &
  until kubectl get --raw /readyz &>/dev/null; do
    kill -0 $! 2>/dev/null || { tail "$work/log" >&2; exit 1; }
    sleep 1
  done
}
