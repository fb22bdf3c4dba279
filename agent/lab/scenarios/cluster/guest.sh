#!/bin/bash
# guest.sh SHARE JAVA_HOME: installs the chart as the README says, and watches it with Prometheus. ClusterLiveTest puts the manual's commands and the agent's
# paths into SHARE, and checks what this leaves in SHARE/out:
#
#   installed/     metrics, OOMs and alerts after the OOM of lab/first. That of lab/old was before the installation
#   upgraded/      the same after an upgrade, during which lab/meanwhile was OOM-killed
#   meanwhile      the time before and after that pod ran
#   access, moved  for each path, the status without a token, with an unbound one and with the reader's; the same for metrics at /version
#   delayed        the alerts when the delay of lab/bursts has returned often enough
#   dashboards     the files for Grafana's sidecar
#   wrong-label    Helm's refusal of a label that no Prometheus selects
#   private        what another pod gets instead of a report
#   without-*      the API server's refusals of the agent's pod without the namespace's label, and without the quota
#   installations  the agent's image after an installation from the packaged chart, and from a git URL with kustomize
#   cause          the output of the command in the first alert's description
#   state-*        the state files on the node before and after the manual's commands that remove them
set -eu
share=$1 out=$1/out
cd "$share/../../../.." # the repository
. agent/lab/scenarios/cluster/api.sh
. agent/lab/scenarios/cluster/monitoring.sh

# Prints the API server's answer to a pod like the agent's in a new namespace.
try_agent() { # NAMESPACE LABELS
  await create '' "{apiVersion: v1, kind: Namespace, metadata: {name: $1, labels: {$2}}}" >/dev/null
  await api "$1/serviceaccounts/default" >/dev/null
  api ../../../apis/apps/v1/namespaces/kubepods-exporter/daemonsets/kubepods-exporter |
    jq '{apiVersion: "v1", kind: "Pod", metadata: {name: "agent"}, spec: .spec.template.spec | del(.serviceAccountName, .serviceAccount)}' |
    api "$1/pods?dryRun=All" --no-fail -H 'Content-Type: application/json' --data-binary @-
}

# Waits until the rules have seen the pod's OOM. It is batch work without an owner, so its alert has only the name of its container.
capture() { # DIRECTORY POD
  await has_series "kubepods_ooms_total{pod=\"$2\"} > 0"
  await has_series "ALERTS{alert=\"oom\", container=\"$2\"}"
  mkdir "$out/$1"
  curl -sf "$agent:10990/metrics" >"$out/$1/metrics"
  # Reports are private, so this asks from the agent's own network namespace.
  nsenter --net --target "$(pgrep -f 'java @.*java.options' -o)" curl -sf localhost:10990/api/v1/oom >"$out/$1/oom"
  query 'last_over_time(ALERTS{alertstate="firing"}[1h])' >"$out/$1/alerts"
}

# curl repeats a 503, which means that the busy API server has not answered in time.
status() { curl -s --retry 10 -o /run/body -w '%{http_code}' ${2:+-H "Authorization: Bearer $2"} "$agent:10990$1?pod=lab/spinner&name=lab/spinner"; }
try_tokens() { for path; do echo "$path $(status "$path") $(status "$path" "$unbound") $(status "$path" "$reader")"; done; }

restrict_admission
add_stack
run_pod old Always 'memory: 32Mi' "mkdir /tmp/once && exec $allocate; sleep 3600"
run_pod spinner Always 'cpu: 50m' 'while :; do :; done'
run_pod bursts Always 'cpu: 50m' 'while sleep 20; do timeout 1 sh -c "while :; do :; done"; done'
await pod_has old '.status.containerStatuses[0].restartCount > 0'
sleep 60 # a kill in the minute before the installation gets an alert

REGISTRY='' COMMIT='' bash -e "$share/readme.sh"
api 'kubepods-exporter/configmaps?labelSelector=grafana_dashboard=1' | jq -r '.items[].data | keys[]' >"$out/dashboards"
upgrade --set commonLabels.release=wrong 2>"$out/wrong-label" || true
write_rules
start_prometheus
await has_new_agent
try_agent unlabelled '' >"$out/without-label"
try_agent labelled 'pod-security.kubernetes.io/enforce: privileged' >"$out/without-quota"
await has_series 'up == 1'
curl -s "$agent:10990/api/v1/oom" >"$out/private"
# On this slow node, a scrape could otherwise see the pod before its OOM.
pkill -STOP -x prometheus
run_pod first Never 'memory: 32Mi' "$allocate" first
await pod_has first '.status.phase == "Failed"'
pkill -CONT -x prometheus
capture installed first
curl -sf localhost:9090/api/v1/alerts | jq -r '.data.alerts[] | select(.labels.alert == "oom" and .labels.container == "first").annotations.description' >"$out/description"

upgrade --set 'nodeSelector.kubernetes\.io/os=none'
await has_no_agent
date +%s >"$out/meanwhile"
run_pod meanwhile Never 'memory: 32Mi' "$allocate" meanwhile
await pod_has meanwhile '.status.phase == "Failed"'
date +%s >>"$out/meanwhile"
upgrade --set 'nodeSelector.kubernetes\.io/os=linux,web.privateReports=false'
await has_new_agent
capture upgraded meanwhile
helm -n kubepods-exporter test kubepods-exporter | tee "$out/helm"
await has_series 'count(ALERTS{alertname="KubepodsThrottledTooLong", workload=~"bursts|spinner"}) > 1'
curl -sf localhost:9090/api/v1/alerts >"$out/delayed"

# Without the Operator, the agent's own series have no namespace.
configure "$(<deploy/scrape-config.yaml)"
pkill -HUP -x prometheus
await has_series 'up{namespace=""} == 1'

unbound=$(token default default) reader=$(token lab reader)
mapfile -t paths <"$share/paths"
upgrade --set web.kubernetesAuth=true --set-json 'plugin.subjects=[{"kind": "ServiceAccount", "name": "oncall", "namespace": "lab"}]'
await has_new_agent
try_tokens "${paths[@]}" >"$out/access"
install_plugin "$2"
KUBECONFIG=$oncall sh -c "$(grep -o 'kubectl kubepods .*' "$out/description")" >"$out/cause"
upgrade --set 'extraArgs={--web.telemetry-path=/version}'
await has_new_agent
try_tokens /version >"$out/moved"

# Both installations run outside the checkout. The guest uses this machine's git.
note_image() { await has_new_agent && api kubepods-exporter/pods | jq -r ".items[0].spec.containers[0].image | \"$1 \(.)\"" >>"$out/installations"; }
uninstall() { helm -n kubepods-exporter uninstall kubepods-exporter >/dev/null && await has_no_agent && agent=; }
version=$(sed -n 's/^appVersion: //p' deploy/chart/Chart.yaml)
helm package deploy/chart --destination /run >/dev/null
mkdir /run/remote /run/overlay
cp -r --parents deploy/recommended dashboards/*.json dashboards/kustomization.yaml /run/remote
cd /run
uninstall
helm install kubepods-exporter kubepods-exporter-*.tgz --namespace kubepods-exporter >/dev/null
note_image package
selected prometheusrules | jq -e '.groups[] | select(.name | contains("workloads"))' >/dev/null
uninstall

export GIT_EXEC_PATH=/host/usr/lib/git-core PATH=$PATH:/host/usr/lib/git-core
git -C remote init --quiet --template= && git -C remote add . && git -C remote -c user.name=lab -c user.email=lab@example.com commit --quiet --message base
echo "{resources: ['file:///run/remote//deploy/recommended?timeout=300'],
  images: [{name: kubepods-exporter, newName: docker.io/library/kubepods-exporter, newTag: $version}]}" >overlay/kustomization.yaml
kubectl apply --validate=false -k overlay >/dev/null
note_image kustomize

state_files() { find /var/lib -maxdepth 2 -path '/var/lib/kubepods-exporter*'; }
kubectl -n kubepods-exporter delete daemonset kubepods-exporter >/dev/null
await has_no_agent
ctr -n k8s.io images tag docker.io/lab/box:1 docker.io/library/busybox:1.38 >/dev/null
state_files >"$out/state-before"
bash -e "$share/remove-state.sh"
state_files >"$out/state-after"
