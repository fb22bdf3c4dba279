#!/bin/bash
# neighbours.sh: pods that keep a disk or the CPU busy, their victims, and healthy twins. Leaves the agent's report on each pod in NAME.http.
set -u
. "$(dirname "$0")/tree.sh"
. "$guest/agent.sh"

slice=kubepods.slice/kubepods-burstable.slice
mkdir -p /sys/fs/cgroup/$slice
inner kubepods.slice $slice

# A kernel thread does the work of a loop device. The disks are slow, because the spinning pods leave it little CPU time.
truncate -s 16M /run/shared /run/other
shared=$(losetup --find --show /run/shared) && other=$(losetup --find --show /run/other) || exit
mkdir /sys/fs/cgroup/test
put test cpu.weight=10000 cgroup.procs=$$
put kubepods.slice cpu.weight=3000

declare -A containers=()
pods_file=$state/pods.yaml
for name in backup db elsewhere idle spinner web; do
  printf -v uid '11111111-2222-4333-8444-%012d' ${#containers[@]}
  printf -v id '%064d' ${#containers[@]}
  containers[$name]=$slice/kubepods-burstable-pod${uid//-/_}.slice/cri-containerd-$id.scope
  echo "---
{apiVersion: v1, kind: Pod, metadata: {namespace: lab, name: $name, uid: $uid}, spec: {containers: [{name: main}]},
 status: {containerStatuses: [{name: main, containerID: 'containerd://$id'}]}}"
done >$pods_file

launch() { # NAME CPU.WEIGHT COMMAND ...
  local container=${containers[$1]}
  mkdir "/sys/fs/cgroup/${container%/*}"
  inner "${container%/*}"
  mkdir "/sys/fs/cgroup/$container"
  put "${container%/*}" cpu.weight="$2"
  run_shared "$container" 1000 "${@:3}"
}

# DEVICE BYTES PAUSE: reads without the page cache (O_DIRECT), again and again. The buffer is a mapping, because it must be aligned.
read_disk='sysopen my $disk, $ARGV[0], 040000 or die $!; my $buffer = syscall 9, 0, $ARGV[1] + 0, 3, 0x22, -1, 0;
  while (syscall(17, fileno $disk, $buffer, $ARGV[1] + 0, 0) > 0) { select undef, undef, undef, $ARGV[2] } die $!'

start_agent agent
await is_ready agent
launch spinner 100 perl -e '1 while 1'
launch idle 100 sleep infinity
await_ticks agent 12
get agent /api/v1/explain?pod=spinner >spinner-alone.http

launch web 10 perl -e '1 while 1'
launch backup 10000 perl -e "$read_disk" "$shared" $((16 << 20)) 0
launch db 10000 perl -e "$read_disk" "$shared" 4096 0.001
launch elsewhere 10000 perl -e "$read_disk" "$other" $((16 << 20)) 0

# Reports cost CPU time that the pods should have, so it asks rarely. A loaded machine needs more rounds.
sleep 20
for _ in {1..20}; do
  sleep 10
  for name in "${!containers[@]}"; do get agent "/api/v1/explain?pod=$name" >"$name.http"; done
  grep -q cpu_hog spinner.http && grep -q disk_hog backup.http && grep -q 'kept the disk' db.http && grep -q 'its own pod' elsewhere.http && break
done
stop_agents
exit 0
