#!/bin/bash
# guest.sh SHARE: installs the chart by the README, with scrapes every 30 s. Then pods have short spikes of memory, are killed suddenly,
# and write or read files. SpikesLiveTest reads SHARE/out:
#
#   spikes, kills  a line with the pod and the time of each
#   *.json         Prometheus' answers
set -eu
share=$1 out=$1/out
cd "$share/../../../.." # the repository
. agent/lab/scenarios/cluster/api.sh
. agent/lab/scenarios/cluster/monitoring.sh
COMMIT=$(sed -n 's/^appVersion: //p' deploy/chart/Chart.yaml)
export REGISTRY='' COMMIT

# The pod runs its script for each line in the pipe /tmp/go. Polling would keep the guest busy.
run_on_demand() { # POD LIMIT SCRIPT [SCRIPT_BEFORE_EACH_WAIT]
  run_pod "$1" Always "memory: $2" "mkfifo /tmp/go; while ${4:-true}; read line </tmp/go; do $3; done"
}
write_log() { echo "dd if=/dev/zero of=/tmp/log bs=1M count=$1 conv=fsync 2>/dev/null"; } # MEBIBYTES
trigger() { # POD [FILE]
  local pipe
  pipe=/var/lib/kubelet/pods/$(api "lab/pods/$1" | jq -r .metadata.uid)/volumes/kubernetes.io~empty-dir/tmp/go
  await test -p "$pipe"
  echo >"$pipe" # waits until the container runs
  echo "$1 $EPOCHSECONDS" >>"${2:-/dev/null}"
}

dmesg --follow >"$out/kernel" &
add_stack
bash -e "$share/readme.sh"
upgrade --set podMonitor.interval=30s
start_prometheus
await has_new_agent
await has_series kubepods_agent_build_info

# dd fills its buffer, and then waits for the pipe until its reader ends. Before each spike, the log's cache fills the limit.
spike='dd if=/dev/zero bs=40M count=1 2>/dev/null | (head -c 1 >/dev/null; sleep 3)'
for i in 1 2 3 4; do run_on_demand "spike-$i" 64Mi "$spike" "$(write_log 70)"; done
run_on_demand reader 64Mi 'cat /tmp/log /tmp/log /tmp/log >/dev/null' "test -f /tmp/log || $(write_log 56)"
for i in 1 2; do run_on_demand "kill-$i" 32Mi "$allocate"; done
run_on_demand file 128Mi 'dd if=/dev/zero of=/tmp/file bs=1M count=40 2>/dev/null; sleep 3; rm /tmp/file'
run_on_demand log 128Mi 'for i in 1 2 3 4 5 6 7 8; do dd if=/dev/zero bs=1M count=1 2>/dev/null >>/tmp/log; sleep 1; done'
await has_series 'count(kubepods_container_memory_working_set_bytes{namespace="lab"}) == 9'
await has_series 'count(kubepods_container_memory_usage_bytes{pod=~"spike-.*"} > 61 * 2^20) == 4'

# A round is longer than the gauge's 75 s, and no multiple of the scrape interval.
for _ in 1 2 3 4 5; do
  next=$((EPOCHSECONDS + 97))
  for i in 1 2 3 4; do trigger "spike-$i" "$out/spikes" && sleep 7; done
  trigger reader
  trigger file && sleep 7
  trigger log && sleep 10
  for i in 1 2; do trigger "kill-$i" "$out/kills" && sleep 7; done
  sleep $((next > EPOCHSECONDS ? next - EPOCHSECONDS : 0))
done

await has_series "timestamp(kubepods_agent_build_info) > $EPOCHSECONDS + 45"
for gauge in working_set_max working_set usage; do
  query "kubepods_container_memory_${gauge}_bytes{namespace=\"lab\"}[1h]" >"$out/$gauge.json"
done
query 'kubepods_container_memory_unreclaimable_max_ratio{namespace="lab"}[1h]' >"$out/share.json"
query "$(<"$share/ooms.promql")" >"$out/ooms.json"
query "$(<"$share/shares.promql")" >"$out/highest.json"
