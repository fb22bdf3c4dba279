#!/bin/bash
# levels.sh: runs the agent at each level of the chart, all three at once. Each is in a container as deploy/manifests asks for it, on a node with
# kernel.dmesg_restrict=1 and a /proc with hidepid=invisible. Then causes an OOM. Leaves for each level: LEVEL.status, /proc/PID/status of the
# agent; LEVEL.log; LEVEL.http and LEVEL.oom, its /metrics and /api/v1/oom; LEVEL.exit, its exit status after SIGTERM; LEVEL.state, its state
# file then. cgroups.tsv, dump.0 and dump.1 are those of compare.sh, from before and after all scrapes.
#
# Different from a cluster: there is no seccomp and no security module, the network is a loopback device, the image has the machine's files, and
# the pods' names come from a file.
set -u
. "$(dirname "$0")/tree.sh"
. "$guest/agent.sh"

levels=(minimal standard full)
image=/opt/kubepods-exporter
echo 1 >/proc/sys/kernel/dmesg_restrict
mount -o remount,hidepid=invisible /proc
mkdir -p $image /host/sys/fs/cgroup /var/lib/kubepods-exporter
# The image has JNA's library too, because JNA cannot unpack it to a read-only file system.
busybox unzip -q -j "$JAR" com/sun/jna/linux-x86-64/libjnidispatch.so -d $image
java=("${java[0]}" -XX:-UsePerfData -Djna.boot.library.path="$image" -Djna.nounpack=true "${java[@]:1}" --pods.file="$pods_file")
# The agents' user must reach the jar, wherever this project is.
for path in "$JAR" "$ARCHIVE" "$pods_file"; do
  while path=$(dirname "$path") && [[ $path != / ]]; do chmod a+rx "$path"; done
done

# first LEVEL USER STATE-DIRECTORY COMMAND ...: prepares the container's file systems as its first process, and becomes the command.
first() {
  local level=$1 user=$2 volume=$3 root=$state/$1.root device
  local drop=(--no-new-privs --bounding-set=-all --inh-caps=-all)
  shift 3
  read -r pid _ </proc/self/stat
  echo "$pid" >$state/$level.pid
  busybox ip link set lo up
  mkdir $root
  mount --bind / $root
  mount -o remount,bind,ro $root
  mount -t proc proc $root/proc
  mount -t sysfs -o ro sysfs $root/sys
  mount -t tmpfs -o mode=755 dev $root/dev
  for device in null:3 zero:5 full:7 random:8 urandom:9 kmsg:11; do
    [[ $device == kmsg:11 && ! $privileged ]] || mknod -m 666 $root/dev/${device%:*} c 1 ${device#*:}
  done
  if [[ $privileged ]]; then
    drop=()
  else
    mount --bind $root/proc/sys $root/proc/sys
    mount -o remount,bind,ro $root/proc/sys
  fi
  mount --bind /sys/fs/cgroup $root/host/sys/fs/cgroup
  mount -o remount,bind,ro $root/host/sys/fs/cgroup
  mount --bind "$volume" $root/var/lib/kubepods-exporter
  exec chroot $root setpriv --reuid="$user" --regid="$user" --clear-groups "${drop[@]}" "$@"
}
export -f first

# container LEVEL: starts the container in its own pod, which has no name.
container() {
  local level=$1 number=$2 manifest pod_spec args=() env=() line name="" user volume pod scope namespaces
  manifest=$(<"$guest/../../../../deploy/manifests/$level.yaml")
  manifest=${manifest##*kind: DaemonSet}
  pod_spec=${manifest% containers:*} # with the init container
  manifest=${manifest#"$pod_spec"}
  while read -r line; do
    [[ $line != "- --"* ]] || args+=("${line#- }")
    [[ $line != "- name: "* ]] || name=${line#- name: }
    [[ $line != "value: "* ]] || env+=("$name=${line#value: }")
  done <<<"$manifest"
  [[ $manifest =~ runAsUser:\ ([0-9]+) ]] && user=${BASH_REMATCH[1]} # the group has the same number
  [[ $manifest == *"readOnlyRootFilesystem: true"* ]] || exit 1
  volume=$state/$level.volume
  mkdir $volume # for a hostPath, the kubelet creates a directory that only root can write to
  [[ $pod_spec != *ChangeOwner* ]] || chown "$user" $volume # as the init container does
  namespaces=(--mount --uts --ipc --net)
  [[ $pod_spec == *"hostPID: true"* ]] || namespaces+=(--pid --fork)
  privileged=
  if [[ $manifest == *"privileged: true"* ]]; then
    privileged=yes
  else
    namespaces+=(--cgroup)
    [[ $manifest == *"allowPrivilegeEscalation: false"* && $manifest == *drop:*"- ALL"* ]] || exit 1
  fi
  export privileged

  printf -v pod '%s/kubepods-burstable-pod11111111_2222_4333_8444_%012d.slice' "$burstable" $((500 + number))
  scope=$(scope "$pod" "$number")
  mkdir -p "/sys/fs/cgroup/$scope"
  inner "$pod"
  put "$scope" memory.max=256M
  bash -c 'echo 0 >"/sys/fs/cgroup/$1/cgroup.procs"; shift; exec "$@"' shim "$scope" \
    unshare "${namespaces[@]}" bash -c 'first "$@"' first "$level" "$user" "$volume" \
    env "${env[@]}" "${java[@]}" "${args[@]}" --metrics.profile=full >$level.log 2>&1 &
  containers[$level]=$!
}

declare -A containers=()

# ask LEVEL TARGET: get, in the container's network.
ask() { nsenter --net="/proc/$(<$state/$1.pid)/ns/net" bash -c 'declare -A ports=([agent]=10990); get agent "$1"' ask "$2"; }
export -f get
serves() { ask "$1" /readyz 2>/dev/null | grep -q '^HTTP/1.1 200 '; }
has_reported() { grep -q shop/hungry "$1.log"; }
has_counted() { ask "$1" /metrics | grep -q '^kubepods_container_oom_kills_total{container="leaker".*} 1'; }

root=kubepods.slice burstable=kubepods.slice/kubepods-burstable.slice
hungry=$burstable/kubepods-burstable-pod11111111_2222_4333_8444_000000000002.slice
database=$root/kubepods-pod11111111_2222_4333_8444_000000000004.slice
sandbox=$(scope "$hungry" b) leaker=$(scope "$hungry" 4) store=$(scope "$database" 6)
(cd /sys/fs/cgroup && mkdir -p "$sandbox" "$leaker" "$store")
inner "$root" "$burstable" "$hungry" "$database"
put "$root" memory.max=1G
put "$hungry" memory.max=96M cpu.weight=10
put "$leaker" memory.max=32M memory.swap.max=0
put "$store" memory.max=128M cpu.weight=59 pids.max=1000
named slice - - kubepods "$root" -
named slice - - burstable "$burstable" -
named pod shop hungry - "$hungry" -
named pod data database - "$database" -
named sandbox shop hungry - "$sandbox" -
sandbox "$sandbox" --net
serve "$pid"
mkfifo $state/go
run_in "$leaker" 960 bash -c 'read -r _ <$state/go; dd if=/dev/zero of=/dev/null bs=64M count=1 status=none; sleep infinity & wait'
named container shop hungry leaker "$leaker" "$pid"
run_shared "$store" -997 bash -c 'held=$(head -c 4M /dev/zero | tr "\0" x); sleep infinity & wait'
named container data database store "$store" "$pid"

number=0
for level in "${levels[@]}"; do
  container "$level" $((++number))
done
for level in "${levels[@]}"; do
  await test -s $state/$level.pid
  await serves "$level"
  cp "/proc/$(<$state/$level.pid)/status" $level.status
done
echo >$state/go
await killed "$leaker"
for level in "${levels[@]}"; do
  await has_reported "$level"
  ask "$level" /metrics >/dev/null # drift needs two readings
done
for level in "${levels[@]}"; do
  await has_counted "$level" # a new series is held at 0
done
dump dump.0
expire_readings
for level in "${levels[@]}"; do
  ask "$level" /metrics >$level.http
  ask "$level" /api/v1/oom >$level.oom
done
dump dump.1
for level in "${levels[@]}"; do
  kill "$(<$state/$level.pid)"
  wait "${containers[$level]}"
  echo $? >$level.exit
  cp $state/$level.volume/state.json $level.state || exit
done
exit 0
