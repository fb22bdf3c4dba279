#!/bin/bash
# guest.sh SHARE: runs deploy/try-node on a cluster that enforces the Pod Security level baseline. For each run, SHARE/out gets a file with its
# output and exit code. ClusterTryNodeLiveTest checks them, and these:
#
#   metrics, page  what the forwarded port serves after the samples have had a delay and an OOM kill
#   pod            the pod of that run
#   rancher-page   the page through a server whose address has a path, with kubectl 1.33 from SHARE/bin
#   before, after  the cluster's namespaces and pods
set -eum # with job control, a job gets SIGINT as from Ctrl-C
share=$1 out=$1/out
cd "$share/../../../.." # the repository
. agent/lab/scenarios/cluster/api.sh

start() { # FILE ARGUMENT ...
  echo "$(date +%T) $*" >>"$out/steps"
  file=$out/$1
  deploy/try-node "${@:2}" >"$file" 2>&1 &
  script=$!
}
finish() {
  local code=0
  wait $script || code=$?
  echo "exit $code" >>"$file"
}
try() { start "$@" && finish; }
is_ready() { grep -q '^Open ' "$file" || { kill -0 $script || exit; false; }; }
press_ctrl_c() { kill -INT -- -$script && finish; }

pods() { api '../pods?labelSelector=app.kubernetes.io/name=kubepods-try'; }
has_no_pod() { pods | jq -e '.items == []' >/dev/null; }
has_ended() { pods | jq -e '.items[0].status.phase == "Succeeded"' >/dev/null; }
objects() { api ../namespaces | jq -r '.items[].metadata.name' && api ../pods | jq -r '.items[].metadata.name'; }
is_settled() { api ../namespaces | jq -e 'all(.items[]; .status.phase == "Active")' >/dev/null; }
serves() { curl -sf localhost:10991/metrics >"$out/metrics" && grep -Eq "$1" "$out/metrics"; }
is_port_free() { ! ss -Hltn 'sport = 10991' | grep -q .; }

restrict_admission
ctr -n k8s.io images tag docker.io/lab/box:1 docker.io/library/busybox:1.38 >/dev/null
await create '' '{apiVersion: v1, kind: Namespace, metadata: {name: own, labels: {pod-security.kubernetes.io/enforce: privileged}}}' >/dev/null
await api own/serviceaccounts/default >/dev/null
objects >"$out/before"

mkdir -p /run/user-home/.kube
cat >/run/user-home/.kube/kuberc <<END
apiVersion: kubectl.config.k8s.io/v1beta1
kind: Preference
defaults:
- {command: delete, options: [{name: interactive, default: "true"}]}
- {command: logs, options: [{name: follow, default: "true"}, {name: tail, default: "0"}]}
END
HOME=/run/user-home start watched node-lab
await is_ready
pods | jq '.items[0]' >"$out/pod"
kubectl apply --validate=false -f deploy/samples.yaml
await serves '^kubepods_ooms_total\{.*workload="oom-killed".*\} 1'
await serves '^kubepods_container_cpu_throttle_delay_seconds\{.*workload="throttled".*\} (0\.[1-9]|[1-9])'
curl -sf localhost:10991/ >"$out/page"
(try busy-port node-lab)
press_ctrl_c
await is_port_free
kubectl delete --wait=false -f deploy/samples.yaml

kubectl proxy --port 8001 --api-prefix /k8s/clusters/c-1/ --reject-paths '^$' >/dev/null &
proxy=$!
await curl -sfo /dev/null 127.0.0.1:8001/k8s/clusters/c-1/version
cat >/run/rancher.yaml <<END
current-context: lab
contexts: [{name: lab, context: {cluster: lab}}]
clusters: [{name: lab, cluster: {server: 'http://127.0.0.1:8001/k8s/clusters/c-1'}}]
END
PATH=$share/bin:$PATH KUBECONFIG=/run/rancher.yaml start rancher node-lab
await is_ready
curl -sf localhost:10991/ >"$out/rancher-page"
press_ctrl_c
await is_port_free
kill $proxy

try without-node
try wrong-node node-lap
try wrong-image node-lab --image registry.invalid/java:25
try no-shell node-lab --image lab/pause:1
try baseline node-lab --namespace default

kubectl create clusterrole viewer --verb get,list --resource nodes,pods
kubectl create clusterrolebinding viewer --clusterrole viewer --serviceaccount kubepods-exporter:kubepods-exporter
KUBECONFIG=/etc/kubernetes/pki/agent.conf try missing-right node-lab

await has_no_pod
cpu=$(api ../nodes/node-lab | jq -r .status.allocatable.cpu)
create own/pods "{apiVersion: v1, kind: Pod, metadata: {name: large}, spec: {nodeName: node-lab, terminationGracePeriodSeconds: 1,
  containers: [{name: main, image: 'lab/box:1', command: [sleep, '3600'], resources: {requests: {cpu: $cpu}}}]}}" >/dev/null
kubectl wait --namespace own --for condition=Ready pod/large --timeout 5m
try full-node node-lab --namespace own
kubectl delete --namespace own pod/large

await has_no_pod
start killed node/node-lab --namespace=own
await is_ready
kill -KILL $script
await is_port_free
await has_ended
kubectl delete --namespace own pods --selector app.kubernetes.io/name=kubepods-try

await is_settled
objects >"$out/after"
