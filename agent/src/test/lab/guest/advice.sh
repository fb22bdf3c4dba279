#!/bin/bash
# advice.sh [ROUNDS]: ten workloads, and an agent that recommends their memory limits. With CPU=1 also their CPU limits, which needs a kernel with
# an exact clock: `run-counted`, not `run`. Leaves
#
#   learned.http   the agent's metrics, of containers without limits
#   series.tsv     what other tools see: workload, memory.current, inactive_file
#   applied.tsv    a second run with the recommended limits: workload, limit, OOM kills, seconds and microseconds of memory pressure; with CPU=1
#                  also the CPU limit in thousandths of a core, the periods after the start and how many were throttled
#   search.tsv     runs with other limits. Each of the ROUNDS halves the interval in which the smallest good one is.
set -u
. "$(dirname "$0")/tree.sh"
. "$guest/agent.sh"

rounds=${1-0} cpu=${CPU-0}
seconds=20 settled=5
((!cpu)) || seconds=100 settled=90 # one workload has its peak every 45 s
# advice.pl describes them. jvm holds 16 MiB and produces garbage.
workloads=(steady bursts threads peak leak start reader tmpfs jvm exporter)

root=kubepods.slice
declare -A cgroup id
for i in "${!workloads[@]}"; do
  name=${workloads[i]}
  printf -v pod '%s/kubepods-pod11111111_2222_4333_8444_%012d.slice' "$root" "$((400 + i))"
  cgroup[$name]=$(scope "$pod" "$i") id[$name]=$i
  mkdir -p "/sys/fs/cgroup/${cgroup[$name]}"
  ((i)) || inner "$root"
  inner "$pod"
done

# restart_all: with their whole page cache
restart_all() {
  local name path mount
  for name in "${workloads[@]}"; do echo 1 >"/sys/fs/cgroup/${cgroup[$name]}/cgroup.kill"; done
  for name in "${workloads[@]}"; do await says "${cgroup[$name]}" cgroup.events 'populated 0*'; done
  rm -f $state/tmpfs $state/*.ready
  for name in "${workloads[@]}"; do
    path=${cgroup[$name]} mount=$state/$name
    case $name in
      jvm | reader)
        ! mountpoint -q "$mount" || umount -l "$mount"
        mkdir -p "$mount"
        if grep -q hostfs /proc/filesystems; then
          mount -r -t hostfs -o "$JAVA_HOME" hostfs "$mount" # read-only, because these are the machine's own files
        else
          mount --bind "$JAVA_HOME" "$mount"
        fi
        ;;&
      jvm) set -- "$mount/bin/java" -Xmx64m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp "${CLASSES-${JAR%/*}/test-classes}" io.kubepods.agent.lab.kernel.KernelLabJvm $state/jvm.ready ;;
      reader) set -- perl "$guest/advice.pl" reader $state/reader.ready "$mount/lib/modules" ;;
      *) set -- perl "$guest/advice.pl" "$name" "$state/$name.ready" $state/tmpfs ;;
    esac
    (
      echo 0 >"/sys/fs/cgroup/$path/cgroup.procs"
      exec "$@"
    ) 2>/dev/null &
  done
}

# await_all: until each workload has needed as much memory as it ever will, or was killed.
await_all() {
  local name
  for name in "${workloads[@]}"; do await has_ended_or_is_ready "$name"; done
}
has_ended_or_is_ready() { [[ -e $state/$1.ready ]] || says "${cgroup[$1]}" cgroup.events 'populated 0*'; }

# key WORKLOAD KEY FILE: a number of a flat-keyed file.
key() {
  local name number
  while read -r name number; do [[ $name != "$2" ]] || echo "$number"; done <"/sys/fs/cgroup/${cgroup[$1]}/$3"
}
# stalled WORKLOAD: 0 if the kernel does not measure it.
stalled() {
  local some=0 file=/sys/fs/cgroup/${cgroup[$1]}/memory.pressure
  [[ ! -e $file ]] || read -r some <"$file"
  echo "${some##*=}"
}

# attempt FILE: restarts all with ${memory[WORKLOAD]}.
declare -A memory millis
attempt() {
  local name begin
  local -A kills pressure periods throttled
  for name in "${workloads[@]}"; do
    put "${cgroup[$name]}" memory.max="${memory[$name]}"
    ((!cpu)) || put "${cgroup[$name]}" cpu.max="$((millis[$name] * 100)) 100000"
    kills[$name]=$(key "$name" oom_kill memory.events) pressure[$name]=$(stalled "$name")
  done
  begin=$SECONDS
  restart_all
  await_all
  for name in "${workloads[@]}"; do periods[$name]=$(key "$name" nr_periods cpu.stat) throttled[$name]=$(key "$name" nr_throttled cpu.stat); done
  sleep "$settled"
  for name in "${workloads[@]}"; do
    printf '%s\t%d\t%d\t%d\t%d' "$name" "${memory[$name]}" $(($(key "$name" oom_kill memory.events) - kills[$name])) \
      $((SECONDS - begin)) $(($(stalled "$name") - pressure[$name]))
    ((!cpu)) || printf '\t%d\t%d\t%d' "${millis[$name]}" $(($(key "$name" nr_periods cpu.stat) - periods[$name])) \
      $(($(key "$name" nr_throttled cpu.stat) - throttled[$name]))
    echo
  done >"$1"
}

families=memory_recommended_limit_bytes
((!cpu)) || families+="|cpu_recommended_limit_cores"
# recommended WORKLOAD FAMILY FACTOR
recommended() {
  awk -v family="kubepods_container_$2{container=\"${id[$1]}${id[$1]}" -v factor="$3" \
    'index($0, family) == 1 { printf "%d", $NF * factor + 0.5 }' learned.http
}

# learn: reads the memory as other tools do, and the agent's metrics. Succeeds when they have all values after all workloads were ready.
learn() {
  local name ready=1
  for name in "${workloads[@]}"; do
    has_ended_or_is_ready "$name" || ready=0
    printf '%s\t%d\t%d\n' "$name" "$(<"/sys/fs/cgroup/${cgroup[$name]}/memory.current")" "$(key "$name" inactive_file memory.stat)"
  done >>series.tsv
  get agent /metrics >learned.http
  ((ready && $(grep -cE "^kubepods_container_($families)\{" learned.http) == (1 + cpu) * ${#workloads[@]}))
}

JAVA_TOOL_OPTIONS=-Dkubepods.advice.seconds=$seconds start_agent agent
await is_ready agent
restart_all
until learn; do sleep 3; done
stop_agents

declare -A low high
for name in "${workloads[@]}"; do
  memory[$name]=$(recommended "$name" memory_recommended_limit_bytes 1)
  millis[$name]=$(recommended "$name" cpu_recommended_limit_cores 1000)
  low[$name]=$((memory[$name] / 2)) high[$name]=${memory[$name]}
done
attempt applied.tsv

for ((round = 0; round < rounds; round++)); do
  for name in "${workloads[@]}"; do memory[$name]=$(((low[$name] + high[$name]) / 2)); done
  attempt round.tsv
  while read -r name limit kills seconds stalled; do
    if ((kills == 0 && stalled <= seconds * 10000)); then high[$name]=$limit; else low[$name]=$limit; fi
  done <round.tsv
  cat round.tsv >>search.tsv
done
exit 0
