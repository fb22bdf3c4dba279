#!/bin/bash
# audit.sh: runs an agent while the files of ten pods are written as the kubelet and three container runtimes write them (audit.tsv). Then
# changes one file at a time and restores it. Leaves RUNTIME.http and RUNTIME.scores (lines `container oom_score`), explain.http, and changes:
# lines `what: drift`, where drift is every drift series that is 1 in the second of two scrapes.
set -u
. "$(dirname "$0")/tree.sh"
. "$guest/agent.sh"

root=kubepods.slice burstable=kubepods.slice/kubepods-burstable.slice besteffort=kubepods.slice/kubepods-besteffort.slice
declare -A pods=() scopes=() pids=()
for number in 1 4 5 6 7 8 10; do
  printf -v "pods[$number]" '%s/kubepods-burstable-pod11111111_2222_4333_8444_%012d.slice' "$burstable" $((400 + number))
done
printf -v 'pods[2]' '%s/kubepods-pod11111111_2222_4333_8444_%012d.slice' "$root" 402
printf -v 'pods[3]' '%s/kubepods-besteffort-pod11111111_2222_4333_8444_%012d.slice' "$besteffort" 403
pods[9]=$burstable/kubepods-burstable-pod0123456789abcdef0123456789abcdef.slice
while read -r kind number id _; do
  [[ $kind != container ]] || scopes[$id]=$(scope "${pods[$number]}" "$id")
done <"$guest/audit.tsv"
while read -r key value _; do
  [[ $key != MemTotal: ]] || total=$((value * 1024))
done </proc/meminfo

quota() { [[ $1 == max ]] && echo "max 100000" || echo "$1 100000"; }

# make RUNTIME: the files as that runtime, and a kubelet of its time, leave them.
make() {
  local runtime=$1 kind number id exact rounded linear quadratic limit request rest scope inner adjustment weight cpu
  (cd /sys/fs/cgroup && mkdir -p "${pods[@]}" "${scopes[@]}")
  inner "$root" "$burstable" "$besteffort" "${pods[@]}"
  put "$burstable" cpu.weight=111
  put "$besteffort" cpu.weight=1
  while read -r kind number rest; do
    case $kind in
      pod)
        read -r exact rounded weight limit <<<"$rest"
        cpu=$rounded
        [[ $runtime != runc-1.3.1 ]] || cpu=$exact
        put "${pods[$number]}" cpu.max="$(quota "$cpu")" cpu.weight="$weight" memory.max="$limit"
        ;;
      container)
        read -r id exact rounded linear quadratic limit request <<<"$rest"
        scope=${scopes[$id]} inner=${scopes[$id]}
        case $runtime in
          runc-1.3.1) put "$scope" cpu.max="$(quota "$exact")" cpu.weight="$linear" ;;
          runc-1.3.2) put "$scope" cpu.max="$(quota "$rounded")" cpu.weight="$quadratic" ;;
          crun) # systemd's at the scope, its own at the cgroup below
            put "$scope" cpu.max="$(quota "$rounded")" cpu.weight="$quadratic" memory.max="$limit" memory.swap.max=0
            inner=$scope/container
            mkdir "/sys/fs/cgroup/$inner"
            inner "$scope"
            put "$inner" cpu.max="$(quota "$exact")" cpu.weight="$quadratic"
            ;;
        esac
        put "$inner" memory.max="$limit" memory.swap.max=0 memory.oom.group=1
        case $request in
          adj=*) adjustment=${request#adj=} ;;
          *) adjustment=$((1000 - 1000 * request / total)) ;;
        esac
        run_shared "$inner" "$adjustment" sleep infinity
        pids[$id]=$pid
        ;;
    esac
  done <"$guest/audit.tsv"
}

unmake() {
  kill "${pids[@]}"
  for pid in "${pids[@]}"; do await is_gone "$pid"; done
  (cd /sys/fs/cgroup && for path in "${scopes[@]}"; do [[ ! -d $path/container ]] || rmdir "$path/container"; rmdir "$path"; done && rmdir "${pods[@]}")
}
is_gone() { [[ ! -e /proc/$1 ]] || [[ $(</proc/"$1"/stat) == *") Z "* ]]; }

# drift: the drift series that are 1, in a line. The agent reports drift that two readings found, at least a second apart.
drift() {
  expire_readings
  get agent /metrics >/dev/null
  expire_readings
  get agent /metrics | sed -n 's/^kubepods_\(container\|pod\|slice\)_drift{\(.*\),workload=.*} 1.0\r*$/\1 \2/p' | tr '\n' ' '
}

has_drift() { [[ $(drift) ]]; }
has_no_drift() { ! has_drift; }

# The processes of a pod that has not changed for a minute are read only once a minute.
change() {
  local what=$1 path=$2 file=$3 value=$4 before=$5
  echo "$value" >"$path/$file"
  [[ $path != /proc/* ]] || await has_drift
  echo "$what: $(drift)" >>changes
  echo "$before" >"$path/$file"
  [[ $path != /proc/* ]] || await has_no_drift
  echo "$what, put back: $(drift)" >>changes
}

changes() {
  local cgroups=/sys/fs/cgroup api pod
  api=$cgroups/${scopes[1]} pod=$cgroups/${pods[1]}
  change "api cpu.max" "$api" cpu.max "10000 100000" "20000 100000"
  change "api cpu.max" "$api" cpu.max "max 100000" "20000 100000"
  change "api cpu.weight" "$api" cpu.weight 100 17
  change "api memory.max" "$api" memory.max max 178257920
  change "api memory.high" "$api" memory.high 178262016 max
  change "api memory.low" "$api" memory.low 4096 0
  change "api memory.min" "$api" memory.min 4096 0
  change "api memory.swap.max" "$api" memory.swap.max 4096 0
  change "api memory.oom.group" "$api" memory.oom.group 0 1
  change "api oom_score_adj" "/proc/${pids[1]}" oom_score_adj 500 "$(</proc/"${pids[1]}"/oom_score_adj)"
  change "pod cpu.max" "$pod" cpu.max "max 100000" "20000 100000"
  change "pod cpu.weight" "$pod" cpu.weight 17 4
  change "pod memory.max" "$pod" memory.max 183500800 178257920
  change "pod memory.high" "$pod" memory.high 178262016 max
  change "pod memory.low" "$pod" memory.low 4096 0
  change "pod memory.min" "$pod" memory.min 4096 0
  change "pod memory.swap.max" "$pod" memory.swap.max 0 max
  change "pod memory.oom.group" "$pod" memory.oom.group 1 0
}

# Nine files of each of 13 containers.
all_judged() { (($(get agent /metrics | grep -c '^kubepods_container_drift{') == 117)); }

pods_file=$guest/audit.json
for runtime in runc-1.3.1 runc-1.3.2 crun; do
  make $runtime
  if [[ ! ${agents[agent]-} ]]; then
    start_agent agent
    await is_ready agent
  fi
  await all_judged
  drift >$runtime.drift
  get agent /metrics >$runtime.http
  for id in "${!pids[@]}"; do echo "$id $(<"/proc/${pids[$id]}/oom_score")"; done >$runtime.scores
  if [[ $runtime == runc-1.3.2 ]]; then
    get agent '/api/v1/explain?pod=audit/order-api' >explain.http
    changes
  fi
  unmake
done
exit 0
