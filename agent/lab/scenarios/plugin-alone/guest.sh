#!/bin/bash
# guest.sh SHARE: runs the plugin's archive with its own Java on a cluster without agents. For each command, $out gets a file with its output and exit code.
set -eu
share=$1 out=$1/out
cd "$share/../../../.." # the repository
. agent/lab/scenarios/cluster/api.sh

some_pod_has() { api lab/pods | jq -e "any(.items[]; $1)" >/dev/null; }

ask() { # FILE ARGUMENT ...
  echo "$(date +%T) $*" >>"$out/steps"
  local code=0
  kubectl kubepods "${@:2}" --namespace lab --request-timeout 1m >"$out/$1" 2>&1 || code=$?
  echo "exit $code" >>"$out/$1"
}

await create '' '{apiVersion: v1, kind: Namespace, metadata: {name: lab}}' >/dev/null
await create lab/pods '{apiVersion: v1, kind: Pod, metadata: {name: large},
  spec: {containers: [{name: main, image: "lab/box:1", resources: {requests: {cpu: 64}}}]}}' >/dev/null
kubectl create --validate=false --namespace lab -f - <<'END'
apiVersion: apps/v1
kind: Deployment
metadata: {name: cart}
spec:
  selector: {matchLabels: {app: cart}}
  template:
    metadata: {labels: {app: cart}}
    spec:
      containers:
      - name: main
        image: lab/box:1
        command: [sh, -c, '[ $STORE = disk ] && exec sleep 3600; echo "FATAL: unknown store $STORE"; exit 3']
        env: [{name: STORE, value: disk}]
        readinessProbe: {exec: {command: [pidof, sleep]}, timeoutSeconds: 60}
END
await some_pod_has '.status.containerStatuses[0].ready'
kubectl --namespace lab set env deploy/cart STORE=tape

mkdir /opt/plugin
tar -xf "$share/kubectl-kubepods-linux-amd64.tar.gz" -C /opt/plugin
PATH=$PATH:/opt/plugin
unset JAVA_HOME
command -v java >"$out/java" || true

await some_pod_has '.status.containerStatuses[0].restartCount > 2'
ask crash explain deploy/cart --no-agents
ask unschedulable explain large --no-agents
ask top top -A --no-agents
ask incidents incidents --no-agents
ask without-flag explain deploy/cart
ask namespace explain default/deploy/cart --no-agents
