#!/bin/bash
# Causes 300 OOM kills as fast as the kernel can, while three agents run: with_log and without_log (of the kernel), and restart, which has a state
# file. The last one is killed twice during the 300 kills, and starts once while they go on and once after them. Then causes 60 OOMs of named
# containers for the first two agents. Leaves AGENT.storm and AGENT.named, the scrapes after both steps, and truth.storm and truth.named: lines
# `file:content` of the memory.events of the pods and of kubepods.
set -u
. "$(dirname "$0")/tree.sh"
. "$guest/agent.sh"

burstable=kubepods.slice/kubepods-burstable.slice
pods=() pod_sandboxes=()
for ((i = 200; i < 210; i++)); do
  printf -v pod '%s/kubepods-burstable-pod11111111_2222_4333_8444_%012d.slice' "$burstable" "$i"
  pods+=("$pod")
done
(cd /sys/fs/cgroup && mkdir -p "${pods[@]}")
inner kubepods.slice "$burstable" "${pods[@]}"
for pod in "${pods[@]}"; do
  printf -v path '%s/cri-containerd-%064d.scope' "$pod" "${#pod_sandboxes[@]}"
  mkdir "/sys/fs/cgroup/$path"
  sandbox "$path"
  pod_sandboxes+=("$pid")
done
mkdir $state/names
cp "$guest/pods.json" $state/names/pods.json # names other pods
pods_file=$state/names/pods.json

storm() { perl "$guest/storm.pl" all "$@"; }
has_killed() { (($(sed -n 's/^oom_group_kill //p' /sys/fs/cgroup/kubepods.slice/memory.events) >= $1)); }

# result STEP: lets the agents finish and takes a scrape of each.
result() {
  local name
  for name in "${!agents[@]}"; do
    await_ticks "$name" 8
    get "$name" /metrics >/dev/null
  done
  sleep 70 # A new series of kubepods_ooms_total stays at 0 for so long, and until it was scraped.
  for name in "${!agents[@]}"; do
    await_ticks "$name" 2
    get "$name" /metrics >"$name.$1"
  done
  (cd /sys/fs/cgroup && grep -H '' kubepods.slice/memory.events "${pods[@]/%//memory.events}") >truth."$1"
}

start_restarted() {
  agent_flags=("--state.file=$state/ooms.json")
  start_agent restart
  await is_ready restart
}

start_agent with_log
agent_flags=(--path.kmsg=/nowhere)
start_agent without_log
await is_ready with_log
await is_ready without_log
start_restarted

storm 1 10 &
storm=$!
await has_killed 50
kill -9 "${agents[restart]}"
wait $storm || exit

storm 11 20 &
storm=$!
start_restarted
wait $storm || exit

storm 21 30 &
storm=$!
await has_killed 250
kill -9 "${agents[restart]}"
wait $storm || exit
start_restarted
sleep 60 # An OOM waits so long for the name of its pod.
result storm
kill "${agents[restart]}"
unset 'agents[restart]'

perl "$guest/storm.pl" named $state/names with_log.err without_log.err &
storm=$!
await test -e $state/names/ready
for name in "${!agents[@]}"; do await_ticks "$name" 2; done
touch $state/names/go
wait $storm || exit
result named
exit 0
