# shellcheck shell=bash
# Functions for the commands in the steps of a trouble, beside those of api.sh. $namespace is the trouble's.

kubectl() { command kubectl --namespace "$namespace" "$@"; }

# Installs an admission webhook that sets the memory limit of the first container of new pods.
set_limit_by_webhook() { # MEMORY
  local pki=/etc/kubernetes/pki port=$((20000 + RANDOM % 10000))
  local patch='[{"op": "replace", "path": "/spec/containers/0/resources/limits/memory", "value": "'$1'"}]'
  cat >"/run/webhook-$port" <<END
sed -u '/^\r\$/q' >/dev/null
printf 'HTTP/1.0 200 OK\r\nContent-Type: application/json\r\n\r\n'
jq -cn 'input | {apiVersion, kind, response: {uid: .request.uid, allowed: true, patchType: "JSONPatch", patch: "$(base64 -w0 <<<"$patch")"}}'
END
  socat "OPENSSL-LISTEN:$port,bind=127.0.0.1,fork,verify=0,cert=$pki/server.crt,key=$pki/server.key" "EXEC:sh /run/webhook-$port" >/dev/null 2>&1 &
  create ../../../apis/admissionregistration.k8s.io/v1/mutatingwebhookconfigurations "---
    {apiVersion: admissionregistration.k8s.io/v1, kind: MutatingWebhookConfiguration, metadata: {name: $namespace}, webhooks: [{name: exam.example.com,
    clientConfig: {url: 'https://127.0.0.1:$port', caBundle: $(base64 -w0 $pki/ca.crt)}, admissionReviewVersions: [v1], sideEffects: None,
    timeoutSeconds: 30, namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: $namespace}},
    rules: [{operations: [CREATE], apiGroups: [''], apiVersions: [v1], resources: [pods]}]}]}"
  await is_mutated
}

is_mutated() {
  create "$namespace/pods?dryRun=All" '{apiVersion: v1, kind: Pod, metadata: {name: x}, spec: {containers: [{name: x, image: x,
    resources: {requests: {memory: 1}, limits: {memory: 1}}}]}}' | jq -e '.spec.containers[0].resources.limits.memory != "1"'
}

# The directory of the cgroup whose program has the arguments "log TEXT", and that of its container. With crun they differ.
cgroup_of() { echo "/sys/fs/cgroup$(cut -d: -f3 "/proc/$(pgrep -xf "/trouble log $1")/cgroup")"; } # TEXT
scope_of() { cgroup_of "$1" | sed 's:/container$::'; }                                             # TEXT

# Sends requests to a program on the node's network, for as long as a healthy wave takes. traces/runs.py has the loads.
load() { timeout 2400 chroot /host /usr/bin/python3 -B "${PWD#/host}/agent/lab/traces/client.py" "$1" "$2" >>"$out/loads" 2>&1 & } # PORT LOAD

# Makes the log of the pod main 1 GB long. Most of it is a hole, because the guest would take an hour to write that much.
enlarge_log() {
  local file=("/var/log/pods/${namespace}"_main_*/main/0.log) text
  text=$(<"${file[0]}")
  truncate --size=1GB "${file[0]}"
  { yes "${text%% *} stdout F $(printf '%01000d' 0)" | head -n 3000; echo "$text"; } >>"${file[0]}"
}

later() { (sleep "$1" && "${@:2}") >/dev/null 2>&1 & } # SECONDS COMMAND ...
