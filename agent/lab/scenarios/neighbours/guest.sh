#!/bin/bash
# guest.sh SHARE: runs two web servers beside a noisy Deployment, and does what the node's alert says. NeighboursLiveTest reads SHARE/out:
#
#   scrapes    the alerts and problems every 15 seconds, each line after its time
#   fixed      the time of the fix
#   latencies  the time and the seconds of each request
set -eu
share=$1 out=$1/out
cd "$share/../../../.." # the repository
. agent/lab/scenarios/cluster/api.sh

deployment() { # NAME REPLICAS REQUEST SCRIPT
  jq -n --arg name "$1" --argjson replicas "$2" --arg request "$3" --arg script "$4" '{apiVersion: "apps/v1", kind: "Deployment", metadata: {$name},
    spec: {$replicas, selector: {matchLabels: {app: $name}}, template: {metadata: {labels: {app: $name}}, spec: {hostNetwork: true,
      terminationGracePeriodSeconds: 1, containers: [{name: "main", image: "lab/box:1", command: ["sh", "-c", $script], resources: {requests: {cpu: $request}}}]}}}}' |
    kubectl create -n lab -f -
}
server() { # PORT
  deployment "web$1" 1 10m "mkdir -p /tmp/cgi-bin && cd /tmp && printf '#!/bin/sh\necho\nseq 15000 | gzip\n' >cgi-bin/page && chmod +x cgi-bin/page && exec httpd -f -p $1"
  await curl -sf -o /dev/null "localhost:$1/cgi-bin/page"
  curl -s --rate 30/m -w '%{stderr}%{time_total}\n' "localhost:$1/cgi-bin/page?[1-9999]" 2>&1 >/dev/null |
    while read -r seconds; do echo "$EPOCHSECONDS $seconds" >>"$out/latencies"; done &
}
agent() { nsenter --net --target "$(pgrep -f 'java @.*java.options' -o)" curl -sf --max-time 30 "localhost:10990$1" 2>/dev/null; }
scrape() {
  sleep 13
  agent /metrics >"$out/metrics" || return
  sed -En "s/^kubepods_(alert|container_problem)\{/$EPOCHSECONDS &/p" "$out/metrics" >>"$out/scrapes"
}
has_alert() { scrape && grep -q 'alert="node_cpu_contention"' "$out/metrics"; }
is_cured() { scrape && ! grep -q 'alert="node_cpu_contention"' "$out/metrics"; }

await create '' '{apiVersion: v1, kind: Namespace, metadata: {name: lab}}' >/dev/null
server 9001
server 9002
deployment encoder 2 100m 'while :; do :; done'
helm install agents deploy/chart --namespace observing --create-namespace --set metrics.profile=essential >/dev/null

await has_alert
agent /api/v1/node >"$out/node.json"
limit=$(awk '/^kubepods_alert_recommended_cores.alert="node_cpu_contention"/ { print $NF }' "$out/metrics")
kubectl patch deployment encoder -n lab -p "spec: {template: {metadata: {annotations: {kubepods-exporter/accept: throttled}},
  spec: {containers: [{name: main, resources: {limits: {cpu: $limit}}}]}}}"
echo "$EPOCHSECONDS" >"$out/fixed"
await is_cured
