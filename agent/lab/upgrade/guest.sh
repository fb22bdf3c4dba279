#!/bin/bash
# guest.sh SHARE: installs the release in SHARE/old by its README, and upgrades it by today's. Then it upgrades at level standard while alerts are open.
# For each step, UpgradeLiveTest reads STEP.metrics and STEP.alerts in SHARE/out.
set -eu
share=$1 out=$1/out
cd "$share/../../../.." # the repository
. agent/lab/cluster/api.sh
. agent/lab/cluster/monitoring.sh
export REGISTRY='' STACK=stack COMMIT=12345678 # a tag that looks like a number

# Waits until the rules have seen a scrape of the current agent.
capture() { # STEP
  curl -sf --retry 3 "$agent:10990/metrics" >"$out/$1.metrics"
  await has_series "timestamp(kubepods_agent_build_info) > $EPOCHSECONDS + 15"
  curl -sf localhost:9090/api/v1/alerts >"$out/$1.alerts"
}
kill_once() { run_pod "$1" Always 'memory: 32Mi' "mkdir /tmp/once && sleep 5 && exec $allocate; sleep 3600"; }

# Both archives have the same tag. The lab has no registry, so its own BusyBox stands in for that of the samples.
images=$(ctr -n k8s.io images list -q)
new=$(grep library/kubepods-exporter: <<<"$images")
ctr -n k8s.io images tag "$new" "${new%:*}:$COMMIT"
ctr -n k8s.io images tag "$(grep lab/box:1 <<<"$images")" "${new%/*}/$(grep -m 1 -o 'busybox:.*' deploy/samples.yaml)"
ctr -n k8s.io images import "$share/old.tar"

bash -e "$share/readme.sh" 2>"$out/without-operator" || kubectl delete namespace kubepods-exporter
await kubectl apply --server-side --validate=false -f agent/lab/cluster/objects.yaml
(cd "$share/old" && bash -e ../old-readme.sh)
start_prometheus
await has_new_agent
kill_once before
await has_series 'kubepods_container_oom_incidents_total{pod="before"} > 0'

COMMIT=0.1.0-SNAPSHOT bash -e "$share/readme.sh" >"$out/notes"
write_rules
pkill -HUP -x prometheus
await has_new_agent
capture old-image

bash -e "$share/readme.sh"
await has_new_agent
kubectl apply -f deploy/samples.yaml
await has_series 'ALERTS{alertname="KubepodsOom", workload="oom-killed"}'
capture new-image

upgrade --set level=standard,state.prepareHostPath=true
await has_new_agent
run_pod loop Always 'memory: 32Mi' "sleep 30; exec $allocate"
await has_series 'ALERTS{alertname="KubepodsOomLoop", workload="loop"}'
await has_series 'ALERTS{alertname="KubepodsThrottledTooLong", workload="throttled"}'
capture standard

upgrade --set 'nodeSelector.kubernetes\.io/os=none'
await has_no_agent
kill_once meanwhile
await pod_has meanwhile '.status.containerStatuses[0].restartCount > 0'
upgrade --set 'nodeSelector.kubernetes\.io/os=linux'
await has_new_agent
await has_series 'ALERTS{alertname="KubepodsOom", workload="meanwhile"}'
capture standard-upgraded

helm uninstall kubepods-exporter --namespace kubepods-exporter
kubectl apply -k deploy/recommended
