# shellcheck shell=bash
# Functions for scripts that run on the cluster. $out is the directory for results.

# Repeats a command until it succeeds. The lab ends a guest that takes too long.
await() {
  echo "$(date +%T) $*" >>"$out/steps"
  until "$@"; do sleep 2; done
}

# kubectl takes seconds to start here.
api() { curl -sf --cacert /etc/kubernetes/pki/ca.crt -H 'Authorization: Bearer lab-admin' "https://127.0.0.1:6443/api/v1/namespaces/$1" "${@:2}"; }
create() { api "$1" -H 'Content-Type: application/yaml' --data-binary "$2"; }
pod_has() { api "lab/pods/$1" | jq -e "$2" >/dev/null; }
