#!/bin/bash
# contention.sh: compares the agent's CPU contention with the scheduler's own account of each thread's wait (/proc/PID/schedstat), which includes
# throttling, and waiting for other threads of the container unless each is pinned to a CPU of its own.
# Each case prints "result CASE THREADS AGENT SCHEDULER FIRST_NEIGHBOUR".
set -u
. "$(dirname "$0")/tree.sh"
. "$guest/agent.sh"
cd /run || exit

burstable=kubepods.slice/kubepods-burstable.slice
pod() { printf '%s/kubepods-burstable-pod11111111_2222_4333_8444_%012d.slice' "$burstable" "$1"; }
names=([1]=measured greedy honest) requests=([1]=500m 500m 2) weights=([1]=20 100 40)
pods_file=/run/pods.yaml
for i in "${!names[@]}"; do
  mkdir -p "/sys/fs/cgroup/$(pod "$i")"
  inner kubepods.slice "$burstable" "$(pod "$i")"
  put "$(pod "$i")" cpu.weight="${weights[i]}"
  printf -- '---\n{apiVersion: v1, kind: Pod, metadata: {namespace: lab, name: %s, uid: 11111111-2222-4333-8444-%012d},
    spec: {containers: [{name: main, resources: {requests: {cpu: %s}}}]}}\n' "${names[i]}" "$i" "${requests[i]}"
done >$pods_file
start_agent agent
await is_ready agent
get agent /metrics >/dev/null # loads the classes
get agent /api/v1/explain?pod=measured >/dev/null

containers=0
spin() { # POD THREADS QUOTA: starts a new container, whose directory is then in $spinner
  spinner=/sys/fs/cgroup/$(scope "$(pod "$1")" $((++containers)))
  mkdir "$spinner"
  echo "$3" >"$spinner/cpu.max"
  for _ in $(seq "$2"); do (sh -c 'echo $$ >"$0/cgroup.procs"; while :; do :; done' "$spinner" &); done
}
has_threads() { (($(<"$spinner/pids.current") == $1)); }
waited() { sed 's:.*:/proc/&/schedstat:' "$spinner/cgroup.procs" | xargs cat | awk '{run += $1; wait += $2} END {print wait / (run + wait)}'; }

measure() { # CASE THREADS QUOTA
  if [[ $1 != quota ]]; then
    spin 2 $((2 * $(nproc))) max
    spin 3 "$(nproc)" max
  fi
  spin 1 "$2" "$3"
  if [[ $1 == pinned ]]; then
    await has_threads "$2"
    local cpu=0 pid
    for pid in $(<"$spinner/cgroup.procs"); do taskset -pc $((cpu++)) "$pid" >/dev/null; done
  fi
  sleep 35 # the length of the measurement
  local ratio neighbour
  ratio=$(get agent '/metrics?name[]=kubepods_container_cpu_contention_ratio' | awk '/pod="measured"/ {print $2}')
  neighbour=$(get agent /api/v1/explain?pod=measured | sed -n 's/.*above their requests while pods waited: \([^ ]*\).*/\1/p')
  echo "result $1 $2 ${ratio:-NaN} $(waited) ${neighbour:-none}"
  put kubepods.slice cgroup.kill=1
  for each in /sys/fs/cgroup/"$burstable"/*/*.scope; do await rmdir "$each" 2>/dev/null; done
}
for threads in 1 4; do
  measure quota $threads $((threads * 20000))
  measure neighbours $threads max
done
measure pinned 4 max
exit 0
