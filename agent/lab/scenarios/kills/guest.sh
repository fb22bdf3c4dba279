#!/bin/bash
# guest.sh SHARE: causes OOM kills of eight kinds, while the chart's agent runs, is upgraded, and is killed. OomKillsBenchmark reads SHARE/out:
#
#   kernel    the kernel's log
#   pods      for each pod, its last version as one line of JSON. Its name is LEVEL-PHASE-KIND
#   scrapes   the OOM counters and the alerts every five seconds, each line after its time
#   raises    for each limit of the pod LEVEL-raised: its name, the limit, and the time at which it was set
set -eu
share=$1 out=$1/out
cd "$share/../../../.." # the repository
. agent/lab/scenarios/cluster/api.sh

allocate='dd if=/dev/zero of=/dev/null bs=96M count=1'
once="mkdir /tmp/NAME && sleep 3 && $allocate"

container() { # NAME LIMIT SCRIPT [FIELDS]
  echo "{name: $1, image: 'lab/box:1', command: [sh, -c, '${3//NAME/$1}'], resources: {limits: {${2:+memory: $2}}},
    volumeMounts: [{name: tmp, mountPath: /tmp}, {name: memory, mountPath: /memory}], ${4-}}"
}
pod() { # NAME SPEC
  await create lab/pods "{apiVersion: v1, kind: Pod, metadata: {name: $1}, spec: {hostNetwork: true, automountServiceAccountToken: false,
    terminationGracePeriodSeconds: 1, volumes: [{name: tmp, emptyDir: {}}, {name: memory, emptyDir: {medium: Memory, sizeLimit: 1Gi}}], $2}}" >/dev/null
}
has_kills() { pod_has "$1" "[.status | .containerStatuses[]?, .initContainerStatuses[]? | select(.restartCount > 0 or .state.terminated.exitCode > 0)] | length >= $2"; }
save() { api "lab/pods/$1" | jq -c . >>"$out/pods"; }

# Each container whose name starts with victim is killed once.
cause_kills() { # PREFIX
  local idle kind
  idle=$(container idle 48Mi 'sleep 3600')
  pod "$1-deleted" "restartPolicy: Never, containers: [$(container victim 32Mi "$allocate")]"
  pod "$1-job" "restartPolicy: Never, containers: [$(container victim 32Mi "$allocate")]"
  pod "$1-restart" "containers: [$(container victim 36Mi "$once; sleep 3600")]"
  pod "$1-init" "initContainers: [$(container victim 40Mi "$once; true")], containers: [$idle]"
  pod "$1-sidecar" "initContainers: [$(container victim 32Mi "$once; sleep 3600" 'restartPolicy: Always')], containers: [$idle]"
  pod "$1-two" "containers: [$(container victim-a 32Mi "$once; sleep 3600"), $(container victim-b 44Mi "$once; sleep 3600")]"
  pod "$1-shared" "resources: {limits: {memory: 56Mi}}, containers: [$(container victim '' "$once; sleep 3600")]"
  pod "$1-files" "restartPolicy: Never, containers: [$(container victim 32Mi 'sleep 3; dd if=/dev/zero of=/memory/file bs=1M count=24; exec dd if=/dev/zero of=/dev/null bs=20M count=1')]"
  await has_kills "$1-deleted" 1
  save "$1-deleted"
  api "lab/pods/$1-deleted?gracePeriodSeconds=0" -X DELETE >/dev/null
  for kind in job restart init sidecar shared files; do await has_kills "$1-$kind" 1; done
  await has_kills "$1-two" 2
}

java_pid() { pgrep -f 'java @.*java.options' -o; }
has_ended() { ! kill -0 "$1" 2>/dev/null; }
scrape() { nsenter --net --target "$(java_pid)" curl -sf --max-time 20 "localhost:10990$1" 2>/dev/null; }
is_ready() { scrape /readyz >/dev/null; }
upgrade() { helm upgrade --install agents deploy/chart --namespace observing --create-namespace --reuse-values "$@" >/dev/null 2>&1; }
replace_agent() { # FLAG ...
  local old
  old=$(java_pid)
  upgrade "$@"
  await has_ended "$old"
}
# An alert about an unknown pod waits for 30 s.
settle() { await is_ready && sleep 45; }

recommended() { # POD LIMIT
  grep "alert_recommended_bytes{alert=\"oom\".*limit=\"$2\".*pod=\"$1\"" "$out/scrapes" | awk 'NR == 1 { print $NF / 2^20 "Mi" }' | grep .
}

# Does what the alerts say. The first raise is too small, and the second one cures. Level full resizes the pod, and standard replaces it.
follow_advice() { # LEVEL
  local name=$1-raised limit=32Mi round script='sleep 5; dd if=/dev/zero of=/dev/null bs=160M count=1; sleep 3600'
  for round in 1 2 3; do
    if [[ $1 == full && $round != 1 ]]; then
      kubectl patch pod "$name" -n lab --subresource resize \
        -p "{\"spec\": {\"containers\": [{\"name\": \"victim\", \"resources\": {\"limits\": {\"memory\": \"$limit\"}}}]}}"
    else
      kubectl delete pod "$name" -n lab --ignore-not-found
      pod "$name" "containers: [$(container victim "$limit" "$script")]"
    fi
    echo "$name $limit $EPOCHSECONDS" >>"$out/raises"
    ((round < 3)) || break
    await recommended "$name" "$limit"
    limit=$(recommended "$name" "$limit")
  done
}

dmesg --follow >"$out/kernel" &
await create '' '{apiVersion: v1, kind: Namespace, metadata: {name: lab}}' >/dev/null
upgrade --set metrics.profile=essential
while sleep 5; do
  scrape /metrics | grep -E '^kubepods_(alert|ooms_total)' | sed "s/^/$EPOCHSECONDS /" >>"$out/scrapes" || true
done &

for level in full standard; do
  [[ $level == full ]] || replace_agent --set "level=$level"
  await is_ready
  follow_advice "$level"
  cause_kills "$level-running"
  cause_kills "$level-later"
  settle
  replace_agent --set "podAnnotations.upgraded=$level"
  cause_kills "$level-upgrade"
  settle
  pkill -KILL -f 'java @.*java.options'
  cause_kills "$level-sigkill"
  settle
  api lab/pods | jq -c '.items[] | select(.metadata.name | endswith("-raised") | not)' >>"$out/pods"
  api lab/pods -X DELETE >/dev/null
done
