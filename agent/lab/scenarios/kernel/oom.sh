#!/bin/bash
# oom.sh: runs two agents, with_log and without_log (of the kernel). Then causes an OOM by every kind of limit, and deaths without an OOM.
# Leaves AGENT.metrics and AGENT.oom; cases.tsv: the case, its cause, the MiB of the limit, pod uid, container id, and oom_kill of the
# container's memory.events at the end; slices.txt: lines `file:content` of the slices' memory.events; and forged.txt: the lines that this
# script wrote to the kernel log, as they are there.
set -u
. "$(dirname "$0")/tree.sh"
. "$guest/agent.sh"

root=kubepods.slice burstable=kubepods.slice/kubepods-burstable.slice
cases=() killed=()
number=100

# new_pod: creates a pod, its path in $pod. It needs a sandbox, because the agent stops watching a pod without a name and without processes.
new_pod() {
  local sandbox
  ((number++))
  printf -v pod '%s/kubepods-burstable-pod11111111_2222_4333_8444_%012d.slice' "$burstable" "$number"
  mkdir -p "/sys/fs/cgroup/$pod"
  inner "$pod"
  printf -v sandbox '%s/cri-containerd-e%011x%052d.scope' "$pod" "$number" 0
  mkdir "/sys/fs/cgroup/$sandbox"
  sandbox "$sandbox"
}

# new_container CASE CAUSE MIB FILE=VALUE ...: creates a container in the pod, its path in $container. It is killed as a group.
new_container() {
  local case=$1 cause=$2 mib=$3 uid
  shift 3
  ((++containers))
  printf -v id '%012x%052d' "$containers" 0
  printf -v uid '11111111-2222-4333-8444-%012d' "$number"
  container=$pod/cri-containerd-$id.scope
  mkdir "/sys/fs/cgroup/$container"
  put "$container" memory.oom.group=1 memory.swap.max=0 "$@"
  cases+=("$case"$'\t'"$cause"$'\t'"$mib"$'\t'"$uid"$'\t'"$id"$'\t'"$container")
}
containers=4096

# hog PATH MIB: a process with a buffer of so many MiB, and nothing else.
hog() { run_in "$1" 900 dd if=/dev/zero of=/dev/null bs="$2"M count=1 status=none; }
hold() { run_in "$1" 0 bash -c 'held=$(head -c '"$2"'M /dev/zero | tr "\0" x); sleep infinity & wait'; }

# forge: writes to the kernel log, as a process in the container can, that the node has killed the container.
forge() {
  local line
  for line in '<4>forged invoked oom-killer: gfp_mask=0xcc0(GFP_KERNEL), order=0, oom_score_adj=0' \
    "<6>oom-kill:constraint=CONSTRAINT_NONE,nodemask=(null),cpuset=/,mems_allowed=0,global_oom,task_memcg=/$container,task=forged,pid=4711,uid=0" \
    '<3>Out of memory: Killed process 4711 (forged) total-vm:9kB, anon-rss:9kB, file-rss:9kB, shmem-rss:0kB, UID:0 pgtables:1kB oom_score_adj:0' \
    "<6>Tasks in /$container are going to be killed due to memory.oom.group set" \
    '<3>Out of memory: Killed process 4712 (forged) total-vm:9kB, anon-rss:9kB, file-rss:9kB, shmem-rss:0kB, UID:0 pgtables:1kB oom_score_adj:0'; do
    echo "$line" >/dev/kmsg
  done
}

# await_report: until both agents have recorded the OOM of the container. They read limits after kills, so limits must not change before.
await_report() {
  await has_recorded with_log
  await has_recorded without_log
  killed+=("${id:0:12}")
}
has_recorded() { [[ $(get "$1" /api/v1/oom) == *"$id"* ]]; }
holds() { (($(</sys/fs/cgroup/"$1"/memory.current) > $2 << 20)); }

mkdir -p "/sys/fs/cgroup/$burstable"
inner "$root" "$burstable"
start_agent with_log
agent_flags=(--path.kmsg=/nowhere)
start_agent without_log
await is_ready with_log
await is_ready without_log

new_pod
new_container own container_limit 32 memory.max=32M
forge
hog "$container" 64
await_report
forge
busybox dmesg -r | grep forged >forged.txt

# With singleProcessOOMKill, as it was before Kubernetes 1.28: the container goes on.
new_pod
new_container single container_limit 32 memory.max=32M memory.oom.group=0
run_in "$container" 900 bash -c 'dd if=/dev/zero of=/dev/null bs=64M count=1 status=none; sleep infinity & wait'
await_report

new_pod
put "$pod" memory.max=40M
new_container holder none - memory.max=39M
hold "$container" 10
await holds "$container" 10
new_container pod pod_limit 40 memory.max=39M
hog "$container" 38
await_report

new_pod
put "$pod" memory.max=32M
new_container equal container_limit 32 memory.max=32M
hog "$container" 64
await_report

new_pod
new_container qos qos_limit 150
put "$burstable" memory.max=150M
hog "$container" 200
await_report
put "$burstable" memory.max=max

new_pod
new_container allocatable node_allocatable 150
put "$root" memory.max=150M
hog "$container" 200
await_report
put "$root" memory.max=max
await_ticks without_log 5 # without the kernel log, this OOM counts as the cause of kills for so long (OomCounter)

new_pod
new_container three container_limit 32 memory.max=32M
run_in "$container" 900 bash -c 'sleep infinity & sleep infinity & dd if=/dev/zero of=/dev/null bs=64M count=1 status=none; wait'
await_report

new_pod
new_container resize container_limit 4
hold "$container" 20
await holds "$container" 20
put "$container" memory.max=4M
await_report

new_pod
new_container kill_9 none -
run_in "$container" 900 sleep infinity
forge
kill -9 "$pid"
new_container cgroup_kill none -
run_in "$container" 900 sleep infinity
put "$container" cgroup.kill=1
new_container exit_137 none -
run_in "$container" 900 bash -c 'exit 137'

new_pod
new_container node node -
run_in "$container" 1000 bash -c '
  dd if=/dev/zero of=/dev/null bs=700M count=1 status=none & dd if=/dev/zero of=/dev/null bs=700M count=1 status=none & wait'
await_report

# The log has a kill only after it has waited 30 s for its names.
for id in "${killed[@]}"; do await has_logged 1 "/$id:"; done

# A series waits up to 60 s for them. The node's OOM is the last one.
has_last_series() { get "$1" /metrics | grep '^kubepods_ooms_total{cause="node",' >/dev/null; }

for name in with_log without_log; do
  await has_last_series $name
  await_ticks $name 8 # an OOM that is counted twice, or without a kill, would be there by then
  get $name /metrics >$name.metrics
  get $name /api/v1/oom >$name.oom
done
(cd /sys/fs/cgroup && grep -H '' {"$root","$burstable"}/memory.events) >slices.txt
for case in "${cases[@]}"; do
  file=/sys/fs/cgroup/${case##*$'\t'}/memory.events
  echo "${case%$'\t'*}"$'\t'"$(grep -o '^oom_kill [0-9]*' "$file")" | sed 's/oom_kill //' >>cases.tsv
done
exit 0
