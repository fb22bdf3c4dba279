#!/bin/bash
# guest.sh SHARE: installs the chart by the README, and causes OOM kills before, during and after an upgrade of the agent.
# OomCounterLiveTest reads SHARE/out:
#
#   kernel     the kernel's log
#   pods       the uid and name of each pod
#   *.json     Prometheus' answers
set -eu
share=$1 out=$1/out
cd "$share/../../../.." # the repository
. agent/lab/scenarios/cluster/api.sh
. agent/lab/scenarios/cluster/monitoring.sh
COMMIT=$(sed -n 's/^appVersion: //p' deploy/chart/Chart.yaml)
export REGISTRY='' COMMIT

container() { # NAME SCRIPT
  echo "{name: $1, image: 'lab/box:1', command: [sh, -c, '$2'], resources: {limits: {memory: 32Mi}}, volumeMounts: [{name: tmp, mountPath: /tmp}]}"
}
spec() { echo "{hostNetwork: true, automountServiceAccountToken: false, volumes: [{name: tmp, emptyDir: {}}], $1}"; }
pod() { await create lab/pods "{apiVersion: v1, kind: Pod, metadata: {name: $1}, spec: $(spec "$2")}" >/dev/null; }
find_pod() { api lab/pods | jq -re --arg name "$1" '.items[].metadata | select(.name | startswith($name)) | "\(.uid) \(.name)"'; }
slice_of() { await find_pod "$1" | tee -a "$out/pods" | cut -d ' ' -f 1 | tr - _; }
has_kills() { (($(grep -c "oom-kill:.*task_memcg=.*$1" "$out/kernel") >= $2)); }
await_kills() { await has_kills "$(slice_of "$1")" "$2"; }

# As the kubelet's singleProcessOOMKill does.
kill_only_children() { # POD
  await pod_has "$1" '.status.containerStatuses[0].ready'
  local slice
  slice=$(slice_of "$1")
  tee /sys/fs/cgroup/kubepods.slice/*/*"$slice".slice/*/memory.oom.group <<<0 >/dev/null
  touch "/var/lib/kubelet/pods/${slice//_/-}/volumes/kubernetes.io~empty-dir/tmp/go"
}

cause_kills() { # PREFIX
  local jobs=../../../apis/batch/v1/namespaces/lab/jobs
  create $jobs "{apiVersion: batch/v1, kind: Job, metadata: {name: $1-job},
    spec: {backoffLimit: 0, template: {spec: $(spec "restartPolicy: Never, containers: [$(container main "$allocate")]")}}}" >/dev/null
  await_kills "$1-job" 1
  api "$jobs/$1-job?propagationPolicy=Background" -X DELETE >/dev/null
  pod "$1-start" "containers: [$(container main "mkdir /tmp/1 || mkdir /tmp/2 && exec $allocate; sleep 3600")]"
  pod "$1-init" "initContainers: [$(container setup "mkdir /tmp/1 && $allocate; true")], containers: [$(container main 'sleep 3600')]"
  pod "$1-child" "containers: [$(container main "until rm /tmp/go; do sleep 2; done; $allocate; sleep 6; $allocate; sleep 3600")]"
  kill_only_children "$1-child"
  await_kills "$1-init" 1
  await_kills "$1-start" 2
  await_kills "$1-child" 2
}

dmesg --follow >"$out/kernel" &
add_stack
bash -e "$share/readme.sh"
upgrade --set prometheusRule.plain.throttleRatio=true,prometheusRule.plain.oomKill=true
selected prometheusrules | jq '.groups |= map(select(.name | contains("plain")) | del(.rules[].for))' >/run/plain.rules.yaml
start_prometheus
await has_new_agent
await has_series kubepods_agent_build_info
run_pod busy Always 'cpu: 20m' 'while true; do :; done'

cause_kills before
upgrade --set 'nodeSelector.kubernetes\.io/os=none'
await has_no_agent
cause_kills during
upgrade --set 'nodeSelector.kubernetes\.io/os=linux'
await has_new_agent
cause_kills after

# A kill may wait 60 s for its names, and is shown 70 s later.
await has_series "timestamp(kubepods_agent_build_info) > $EPOCHSECONDS + 140"
query "$(<"$share/query")" >"$out/agent.json"
query 'group by (alertname, namespace, pod) (last_over_time(ALERTS{alertstate="firing"}[1h]))' >"$out/alerts.json"
query 'max_over_time((increase(kubepods_container_oom_kills_total[5m]) > 0)[1h:15s])' >"$out/processes.json"
query 'max_over_time(kubepods_ooms_total[1h])' >"$out/series.json"
