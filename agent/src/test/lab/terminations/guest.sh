#!/bin/bash
# guest.sh SHARE JAVA_HOME: ends containers in many ways on a real cluster, while the agent runs with the chart's permissions.
# TerminationsLiveTest checks what this leaves in SHARE/out:
#
#   terminations, metrics, node, explain   the agent's answers at the end
#   restarted                              the terminations after a restart of the agent
#   ranks, kubelet-ranks                   the agent's eviction order in each second, and the kubelet's when it evicted
#   watch                                  every change of a pod, as the API server sent it
set -eu
share=$1 java=$2/bin/java out=$1/out
cd "$share/../../.." # the repository
. agent/src/test/lab/cluster/api.sh

get() { curl -sf "localhost:10990$1"; }
start_agent() {
  "$java" -XX:TieredStopAtLevel=1 -Xmx64m -jar "$share/kubepods-exporter.jar" --kube.config=/etc/kubernetes/pki/agent.conf --kube.node-name=node-lab \
    --state.file=/run/state.json >>"$out/agent.log" 2>&1 &
  agent=$!
  await get /readyz >/dev/null
}

spec() { # SCRIPT [FIELDS OF THE CONTAINER [FIELDS OF THE POD]]
  echo "{terminationGracePeriodSeconds: 2, automountServiceAccountToken: false, hostNetwork: true, volumes: [{name: ram, emptyDir: {medium: Memory}}],
    containers: [{name: main, image: 'lab/box:1', command: [sh, -c, '$1'], volumeMounts: [{name: ram, mountPath: /tmp}], ${2-}}], ${3-}}"
}
run_pod() { await create lab/pods "{apiVersion: v1, kind: Pod, metadata: {name: $1, labels: {app: $1}}, spec: $(spec "${@:2}")}" >/dev/null; }
is_running() { pod_has "$1" '.status.containerStatuses[0].state.running'; }
is_deleted() { ! api "lab/pods/$1" >/dev/null; }
grow() { echo "for i in \$(seq $1); do dd if=/dev/zero of=/tmp/\$i bs=1M count=$2; sleep 1; done; sleep 3600"; } # SECONDS MEBIBYTES
deploy() { # VERSION
  echo "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: lab}, spec: {selector: {matchLabels: {app: web}},
    template: {metadata: {labels: {app: web}}, spec: $(spec "sleep 3600; echo $1")}}}" | sed '1i ---' >/run/web.yaml
  await api '../../../apis/apps/v1/namespaces/lab/deployments/web?fieldManager=lab' -X PATCH -H 'Content-Type: application/apply-patch+yaml' \
    --data-binary @/run/web.yaml >/dev/null
}
has_one_web() { api 'lab/pods?labelSelector=app=web' | jq -e "[.items[] | .spec.containers[0].command[2][-1:] + .status.phase] == [\"$1Running\"]" >/dev/null; }

ln -s /host/etc/java-* /etc/ # Debian's JDK links to its settings
# Pods get 600 MiB together, so the kubelet evicts above 500.
sed -i "s/^systemReserved.*/systemReserved: {memory: $(awk '/MemTotal/ {print $2 - 800 * 1024}' /proc/meminfo)Ki}/" /etc/kubernetes/kubelet.yaml
systemctl restart kubelet
{
  helm template kubepods-exporter deploy/chart --namespace kubepods-exporter --show-only templates/rbac.yaml
  echo $'---\n{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: high}, value: 1000}'
} >/run/objects.yaml
for name in lab kubepods-exporter; do await create "" "{apiVersion: v1, kind: Namespace, metadata: {name: $name}}" >/dev/null; done
await kubectl apply --server-side --validate=false -f /run/objects.yaml
api 'lab/pods?watch=1&resourceVersion=0' -N >"$out/watch" &
start_agent

# In small groups, because the node has one slow CPU.
never='restartPolicy: Never'
run_pod crashing 'exit 3'
run_pod oom "$(grow 40 2)" 'resources: {limits: {memory: 32Mi}}' "$never"
run_pod exit137 'sleep 5; exit 137' '' "$never"
run_pod killed 'exec sleep 3599' '' "$never"
await is_running killed
await pkill -9 -xf 'sleep 3599'
await pod_has oom '.status.phase == "Failed"'

run_pod drained 'sleep 3600'
run_pod finished 'true' '' "$never"
deploy 1
await has_one_web 1
deploy 2
await has_one_web 2
await is_running drained
await kubectl drain node-lab --pod-selector='app in (drained, finished)' --force --delete-emptydir-data
await api ../nodes/node-lab -X PATCH -H 'Content-Type: application/merge-patch+json' -d '{"spec": {"unschedulable": false}}' >/dev/null

run_pod probed 'echo >/tmp/index.html; httpd -p 8080 -h /tmp; for i in $(seq 8); do while :; do :; done & done; wait' \
  'resources: {limits: {cpu: 50m}},
  livenessProbe: {httpGet: {port: 8080}, initialDelaySeconds: 20, periodSeconds: 2}'
run_pod preempted 'sleep 3600' 'resources: {requests: {cpu: 500m}}'
run_pod victim "$(grow 1 80)" 'resources: {requests: {memory: 50Mi}}'
await grep -q 'lab/probed.*exit code' "$out/agent.log"
await api lab/pods/probed -X DELETE >/dev/null
await is_deleted probed
await is_running preempted
await is_running victim
while sleep 1; do
  echo "$(date +%s) $(get '/metrics?name%5B%5D=kubepods_pod_eviction_rank' | grep -v '^#' | sort -nk2 | cut -d'"' -f4 | xargs)"
done >"$out/ranks" &
run_pod hog "$(grow 22 20)" 'resources: {requests: {cpu: 500m, memory: 50Mi}}' 'priorityClassName: high'
await pod_has victim '.status.phase == "Failed"'
kill $!
journalctl -u kubelet -o short-unix | grep 'ranked for eviction' >"$out/kubelet-ranks"

await grep -q 'lab/victim.*evicted' "$out/agent.log"
get /api/v1/terminations >"$out/terminations"
get /metrics >"$out/metrics"
get /api/v1/node >"$out/node"
get '/api/v1/explain?pod=lab/victim' >"$out/explain"
kill "$agent"
wait "$agent" || true
start_agent
get /api/v1/terminations >"$out/restarted"
