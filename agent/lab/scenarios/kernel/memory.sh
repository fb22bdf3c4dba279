#!/bin/bash
# memory.sh: containers that are short of memory in different ways, and healthy twins. Leaves the agent's report on each pod in NAME.http.
set -u
. "$(dirname "$0")/tree.sh"
. "$guest/agent.sh"

# The machine's files lose their page cache when they are closed, so the programs get a disk. Files with holes are read as fast as the CPU can.
data=/run/data
mkdir $data
fallocate -l 96M /run/disk
mkfs.ext4 -q -b 4096 -E nodiscard /run/disk
mount -o loop,noauto_da_alloc /run/disk $data || exit

slice=kubepods.slice/kubepods-burstable.slice
mkdir -p /sys/fs/cgroup/$slice /sys/fs/cgroup/system.slice/backup.service
inner kubepods.slice $slice system.slice

# Each pod requests 16Mi. These are the limits in MiB.
declare -A limits=([rereads]=48 [fits]=512 [streams]=48 [logs]=48 [held]=128 [streams-at-high]=128 [below-high]=128
  [hog]=512 [all-pods-full]=512 [node-full]=512 [bystander]=512)
declare -A containers=()
pods_file=$state/pods.yaml
for name in "${!limits[@]}"; do
  printf -v uid '11111111-2222-4333-8444-%012d' ${#containers[@]}
  printf -v id '%064d' ${#containers[@]}
  containers[$name]=$slice/kubepods-burstable-pod${uid//-/_}.slice/cri-containerd-$id.scope
  echo "---
{apiVersion: v1, kind: Pod, metadata: {namespace: lab, name: $name, uid: $uid},
 spec: {containers: [{name: main, resources: {requests: {memory: 16Mi}, limits: {memory: ${limits[$name]}Mi}}}]},
 status: {containerStatuses: [{name: main, containerID: 'containerd://$id'}]}}"
done >$pods_file

# launch NAME MEMORY.HIGH PERL-PROGRAM [ARGUMENT ...]
launch() {
  local container=${containers[$1]}
  mkdir "/sys/fs/cgroup/${container%/*}"
  inner "${container%/*}"
  mkdir "/sys/fs/cgroup/$container"
  put "${container%/*}" memory.max="${limits[$1]}M" cpu.weight=1
  put "$container" memory.max="${limits[$1]}M" memory.high="$2" memory.oom.group=1 cpu.weight=1
  run_shared "$container" 984 perl -e "${@:3}"
}

# reader NAME MEMORY.HIGH SIZE PAUSE: reads a file of its own again and again.
reader() {
  truncate -s "$3" "$data/$1"
  launch "$1" "$2" 'while (open my $in, "<", $ARGV[0]) { 1 while sysread $in, my $block, 1 << 20; sleep $ARGV[1] }' "$data/$1" "$4"
}

# hold FILE MIB: takes memory that the kernel cannot free. Files in tmpfs need no page faults, which are slow here.
mkdir /run/held
mount -t tmpfs -o size=1G tmpfs /run/held
hold='open my $out, ">", "/run/held/$ARGV[0]"; syswrite $out, "x" x (1 << 20) for 1 .. $ARGV[1]; open $out, ">", "/run/held/$ARGV[0].done"; sleep'

# report NAME ...: after at least two of the agent's intervals of ten seconds. Then it ends the containers.
report() {
  local name
  await_ticks agent 22
  for name; do get agent "/api/v1/explain?pod=$name" >"$name.http"; done
  for name; do put "${containers[$name]}" cgroup.kill=1; done
  for name; do await rmdir "/sys/fs/cgroup/${containers[$name]}" 2>/dev/null; done
  find $data /run/held -type f -delete
}

start_agent agent
await is_ready agent

launch held 24M "$hold" held 60
launch below-high 100M "$hold" below-high 30
await says "${containers[held]}" memory.events '*high [1-9]*'
await test -e /run/held/below-high.done
reader fits max 100M 3
reader rereads max 200M 0
reader streams max 1T 0
reader streams-at-high 48M 1T 0
report rereads fits streams streams-at-high held below-high

# Alone, because the disk needs the only CPU too. Beside the readers, a writer really waits for I/O.
launch logs max 'while (open my $out, ">", $ARGV[0]) { for (1 .. 64) { syswrite $out, "x" x (1 << 20); select undef, undef, undef, 0.2 } }' $data/log
await says "${containers[logs]%/*}" memory.events '*max [1-9]*' # the pod's limit is the same, and may be hit first
report logs

put kubepods.slice memory.max=220M
launch hog max "$hold" hog 150
launch bystander max "$hold" bystander 8
await test -e /run/held/hog.done
reader all-pods-full max 200M 0
report all-pods-full hog bystander

put kubepods.slice memory.max=max
run_shared system.slice/backup.service 0 perl -e "$hold" backup "$(awk '/^MemAvailable/ { print int($2 / 1024) - 150 }' /proc/meminfo)"
await test -e /run/held/backup.done
reader node-full max 400M 0
report node-full
stop_agents
exit 0
