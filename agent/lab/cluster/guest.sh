#!/bin/bash
# guest.sh SHARE JAVA_HOME: installs the chart as the README says, and watches it with Prometheus. ClusterLiveTest puts the README's commands and the agent's
# paths into SHARE, and checks what this leaves in SHARE/out:
#
#   installed/     metrics, OOMs and alerts after the OOM of lab/first. That of lab/old was before the installation
#   upgraded/      the same after an upgrade, during which lab/meanwhile was OOM-killed
#   meanwhile      the time before and after that pod ran
#   access, moved  for each path, the status without a token, with an unbound one and with the reader's; the same for metrics at /version
#   cause          the output of the command in the first alert's description
set -eu
share=$1 out=$1/out
cd "$share/../../../.." # the repository
. agent/lab/cluster/api.sh

run_pod() { # NAME RESTART_POLICY LIMITS SCRIPT
  await create lab/pods "{apiVersion: v1, kind: Pod, metadata: {name: $1, annotations: {note: café}},
    spec: {restartPolicy: $2, volumes: [{name: tmp, emptyDir: {}}], containers: [
    {name: main, image: 'lab/box:1', command: [sh, -c, '$4'], resources: {limits: {$3}}, volumeMounts: [{name: tmp, mountPath: /tmp}]}]}}" >/dev/null
}
allocate='dd if=/dev/zero of=/dev/null bs=64M count=1'

has_new_agent() {
  local found
  found=$(api 'kubepods-exporter/pods?labelSelector=app.kubernetes.io/name=kubepods-exporter' |
    jq -re '.items[].status | select(.containerStatuses[0].ready) | .podIP') && [[ $found != "${agent:-}" ]] && agent=$found
}
has_no_agent() { api kubepods-exporter/pods | jq -e '.items == []' >/dev/null; }
upgrade() { helm upgrade kubepods-exporter deploy/chart --namespace kubepods-exporter --reuse-values "$@" >/dev/null; }

# It finds the agent as it would from a pod. The rules do not wait, and do not spare young containers.
start_prometheus() {
  local account=/var/run/secrets/kubernetes.io/serviceaccount
  mkdir -p $account
  cp /etc/kubernetes/pki/ca.crt $account/
  token lab prometheus >$account/token
  sed '/^    for: /d; s/< 300$/< 0/' deploy/rules/kubepods-exporter.rules.yaml >/run/rules.yaml
  printf 'global: {evaluation_interval: 5s}\nrule_files: [rules.yaml]\n' | cat - deploy/scrape-config.yaml >/run/prometheus.yaml
  KUBERNETES_SERVICE_HOST=10.96.0.1 KUBERNETES_SERVICE_PORT=443 \
    prometheus --config.file=/run/prometheus.yaml --storage.tsdb.path=/run/prometheus >"$out/prometheus.log" 2>&1 &
}
query() { curl -sf localhost:9090/api/v1/query --data-urlencode "query=$1"; }
has_series() { query "$1" | jq -e '.data.result[0]' >/dev/null; }

# Waits until the rules have seen the pod's OOM, whether they alert or not.
capture() { # DIRECTORY POD
  await has_series "kubepods_container_oom_incidents_total{pod=\"$2\"} > 0"
  await has_series "timestamp(ALERTS{alertname=\"KubepodsThrottled\"}) > $(date +%s) + 6"
  mkdir "$out/$1"
  curl -sf "$agent:10990/metrics" >"$out/$1/metrics"
  # The README makes reports private, so this asks from the agent's own network namespace.
  nsenter --net --target "$(pgrep -f 'java @.*java.options' -o)" curl -sf localhost:10990/api/v1/oom >"$out/$1/oom"
  query 'last_over_time(ALERTS{alertstate="firing"}[1h])' >"$out/$1/alerts"
}

# curl repeats a 503, which means that the busy API server has not answered in time.
status() { curl -s --retry 10 -o /run/body -w '%{http_code}' ${2:+-H "Authorization: Bearer $2"} "$agent:10990$1?pod=lab/spinner&name=lab/spinner"; }
try_tokens() { for path; do echo "$path $(status "$path") $(status "$path" "$unbound") $(status "$path" "$reader")"; done; }

await kubectl apply --server-side --validate=false -f "$share/objects.yaml"
run_pod old Always 'memory: 32Mi' "mkdir /tmp/once && exec $allocate; sleep 3600"
run_pod spinner Always 'cpu: 50m' 'while :; do :; done'
start_prometheus
await pod_has old '.status.containerStatuses[0].restartCount > 0'

bash -e "$share/readme.sh"
await has_new_agent
await has_series 'up == 1'
# On this slow node, a scrape could otherwise see the pod before its OOM.
pkill -STOP -x prometheus
run_pod first Never 'memory: 32Mi' "$allocate"
await pod_has first '.status.phase == "Failed"'
pkill -CONT -x prometheus
capture installed first
curl -sf localhost:9090/api/v1/alerts | jq -r '.data.alerts[] | select(.labels.alertname == "KubepodsOom").annotations.description' >"$out/description"

upgrade --set 'nodeSelector.kubernetes\.io/os=none'
await has_no_agent
date +%s >"$out/meanwhile"
run_pod meanwhile Never 'memory: 32Mi' "$allocate"
await pod_has meanwhile '.status.phase == "Failed"'
date +%s >>"$out/meanwhile"
upgrade --set 'nodeSelector.kubernetes\.io/os=linux,web.privateReports=false'
await has_new_agent
capture upgraded meanwhile
helm -n kubepods-exporter test kubepods-exporter | tee "$out/helm"

unbound=$(token default default) reader=$(token lab reader)
mapfile -t paths <"$share/paths"
upgrade --set web.kubernetesAuth=true --set-json 'plugin.subjects=[{"kind": "ServiceAccount", "name": "oncall", "namespace": "lab"}]'
await has_new_agent
try_tokens "${paths[@]}" >"$out/access"
install_plugin "$2"
KUBECONFIG=$oncall sh -c "$(grep -o 'kubectl kubepods explain [a-z -]*' "$out/description")" >"$out/cause"
upgrade --set 'extraArgs={--web.telemetry-path=/version}'
await has_new_agent
try_tokens /version >"$out/moved"
