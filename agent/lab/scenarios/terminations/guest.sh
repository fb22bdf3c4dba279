#!/bin/bash
# Has the kubelet evict pods on the cluster of shared/guest.sh, and restarts the agent. TerminationsLiveTest checks what this leaves in $out:
#
#   terminations, metrics, node, explain   the agent's answers after the evictions
#   counted                                the metrics once the new counter of evictions has left 0
#   restarted                              the terminations after the restart
#   ranks, kubelet-ranks                   the agent's eviction order in each second, and the kubelet's when it evicted
set -eu

# Reports are private, so this asks from the agent's own network namespace.
get() { nsenter --net --target "$(pgrep -f 'java @.*java.options' -o)" curl -sf "localhost:10990$1"; }
run_pod() { # NAME ARGUMENTS REQUEST [FIELDS OF THE POD]
  await create ends/pods "{apiVersion: v1, kind: Pod, metadata: {name: $1}, spec: {hostNetwork: true, automountServiceAccountToken: false,
    volumes: [{name: cgroup, hostPath: {path: /sys/fs/cgroup/kubepods.slice}}], containers: [{name: main, image: 'lab/trouble:1', args: [$2],
    resources: {requests: {memory: $3}}, volumeMounts: [{name: cgroup, mountPath: /kubepods, readOnly: true}]}], ${4-}}}" >/dev/null
}
has() { api "ends/pods/$1" | jq -e "$2" >/dev/null; }
has_no_pods() { api ends/pods | jq -e '.items == []' >/dev/null; }
is_evicted() { get /api/v1/terminations | jq -e ".terminations[] | select(.pod == \"$1\" and .cause == \"evicted\")" >/dev/null; }
is_counted() { get /metrics >"$out/counted" && grep -q '^kubepods_pod_evictions_total{.*pod="victim".*} [1-9]' "$out/counted"; }
has_no_taint() { api ../nodes/node-lab | jq -e '.spec.taints == null' >/dev/null; }
has_new_agent() { [[ $(agent_address) != @(|"$agent") ]]; }

install_agent
# The exam fills the agent's lists, and a namespace may then keep only two records. This test and the plugin's need more, so start with an empty state.
agent=$(agent_address)
upgrade --set state.hostPath=/var/lib/after-exam
await has_new_agent

agent=$(agent_address) began=$EPOCHSECONDS
await create '' '{apiVersion: v1, kind: Namespace, metadata: {name: ends}}' >/dev/null
run_pod crashing 'exit 3' 8Mi
run_pod victim 'on-term 143, hold 200' 50Mi
run_pod modest 'hold 8' 50Mi
await has victim '.status.containerStatuses[0].ready'
await has modest '.status.containerStatuses[0].ready'
# The kubelet evicts it first only while it has no statistics. Its next back-off of 80 s outlasts the eviction.
await has crashing '.status.containerStatuses[0].restartCount > 3'
while sleep 1; do
  echo "time $EPOCHSECONDS"
  curl -s "$agent/metrics?name%5B%5D=kubepods_pod_eviction_rank" || true
done >"$out/ranks" &
# The kubelet's first statistics of a pod can show an empty cgroup, and the next take up to 20 s (10 s plus jitter; manager/container.go of cAdvisor 0.62).
# So this pod waits for those. It has no request, so it is above its request in all later statistics.
run_pod hog 'hold 8, sleep 25, fill 60' 0 'priorityClassName: high'
await has victim '.status.phase == "Failed"'
kill $!
journalctl -u kubelet -o short-unix --since "@$began" | grep 'ranked for eviction' >"$out/kubelet-ranks"

await is_evicted victim
get /metrics >"$out/metrics"
get /api/v1/node >"$out/node"
get '/api/v1/explain?pod=ends/victim' >"$out/explain"
api ends/pods -X DELETE >/dev/null
await has_no_pods
await has_no_taint
await is_counted
get /api/v1/terminations >"$out/terminations"
api observing/pods -X DELETE >/dev/null
await has_new_agent
get /api/v1/terminations >"$out/restarted"
