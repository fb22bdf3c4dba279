#!/bin/bash
# limits.sh: containers at their limits of open files, threads and /dev/shm, and healthy twins. Three agents have the rights of the chart's levels.
# Leaves each agent's report on each pod in LEVEL.POD.http, and the limit and memory.stat of the pod "dentries".
set -u
. "$(dirname "$0")/tree.sh"
. "$guest/agent.sh"

slice=kubepods.slice/kubepods-burstable.slice
mkdir -p /sys/fs/cgroup/$slice
inner kubepods.slice $slice

pods=(files few-files own-threads pod-threads few-threads zombies shm other-shm shm-link dentries exits)
declare -A containers=()
pods_file=$state/pods.yaml
for name in "${pods[@]}"; do
  printf -v uid '11111111-2222-4333-8444-%012d' ${#containers[@]}
  printf -v id '%064d' ${#containers[@]}
  containers[$name]=$slice/kubepods-burstable-pod${uid//-/_}.slice/cri-containerd-$id.scope
  mkdir "/sys/fs/cgroup/${containers[$name]%/*}"
  inner "${containers[$name]%/*}"
  mkdir "/sys/fs/cgroup/${containers[$name]}"
  echo "---
{apiVersion: v1, kind: Pod, metadata: {namespace: lab, name: $name, uid: $uid}, spec: {containers: [{name: main, resources: {requests: {cpu: 1m}}}]},
 status: {containerStatuses: [{name: main, containerID: 'containerd://$id'}]}}"
done >$pods_file

# launch NAME SHELL-COMMAND PERL-PROGRAM: runs both in a mount namespace of their own, the program as a user, and waits for it.
mkdir -m 777 $state/done
launch() {
  run_shared "${containers[$1]}" 984 unshare --mount bash -ec "$2"'; exec setpriv --reuid=1000 --regid=1000 --clear-groups perl -e "$1"' shell \
    "$3; mkdir '$state/done/$1'; sleep"
  await test -e "$state/done/$1"
}

child_opens() { echo "sleep if fork; open \$files[\$_], '<', '/dev/null' for 1 .. $1"; }
forks() { echo "for (1 .. $1) { \$pid = fork; sleep if defined \$pid && !\$pid }"; }
shm='mkdir -p /dev/shm; mount -t tmpfs -o size=8M shm /dev/shm'

# The agents' user must reach the jar, wherever this project is.
for path in "$JAR" "$ARCHIVE"; do
  while path=$(dirname "$path") && [[ $path != / ]]; do chmod a+rx "$path"; done
done
user=(setpriv --reuid=10990 --regid=10990 --clear-groups --bounding-set=-all)
put "${containers[exits]}" pids.max=5
launch exits true 'mkdir "'$state'/done/exits"; exit' # only gVisor has a container in whose cgroup nothing ever ran
start_agent full
start_agent standard "${user[@]}"
[[ $(uname -r) == 6.1.* ]] || start_agent minimal unshare --pid --kill-child --mount-proc "${user[@]}"
for level in "${!agents[@]}"; do
  await is_ready "$level"
  get "$level" /api/v1/node >/dev/null # a refusal after this has a time
done

put "${containers[own-threads]}" pids.max=5
put "${containers[own-threads]%/*}" pids.max=100
put "${containers[pod-threads]%/*}" pids.max=5
put "${containers[few-threads]}" pids.max=5
put "${containers[zombies]%/*}" pids.max=20

launch files 'ulimit -n 600' "$(child_opens 700)"
launch few-files 'ulimit -n 600' "$(child_opens 50)"
launch own-threads : "$(forks 8)"
launch pod-threads : "$(forks 8)"
launch few-threads : "$(forks 2)"
launch zombies : 'for (1 .. 30) { $pid = fork; exit if defined $pid && !$pid }'
launch shm "$shm; fallocate -l 8M /dev/shm/full" ''
launch other-shm "$shm; mount -t tmpfs other /mnt; fallocate -l 8M /mnt/full" ''
launch shm-link "$shm; fallocate -l 8M /dev/shm/full; mount -t tmpfs dev /dev; mknod -m 666 /dev/null c 1 3; ln -s /run /dev/shm" ''
# tmpfs keeps no names of missing files, but cgroupfs does.
launch dentries : '-e sprintf "/sys/fs/cgroup/%0250d", $_ for 1 .. 40_000'
dentries=${containers[dentries]}
limit=$(($(<"/sys/fs/cgroup/$dentries/memory.current") * 102 / 100))
put "$dentries" memory.max=$limit
put "${dentries%/*}" memory.max=$limit
{ echo "limit $limit"; cat "/sys/fs/cgroup/$dentries/memory.stat"; } >dentries.stat

# No tick reads this container between its refusal and its removal.
kill -STOP "${agents[full]}"
run_shared "${containers[exits]}" 984 perl -e 'for (1 .. 8) { $pid = fork; last if !defined $pid; exit if !$pid }'
await rmdir "/sys/fs/cgroup/${containers[exits]}" 2>/dev/null
kill -CONT "${agents[full]}"
sed -i "\$s/}]}}/, state: {terminated: {exitCode: 1, reason: Error, finishedAt: '$(date -u +%FT%TZ)'}}}]}}/" $pods_file
has_ended() { [[ $(get full '/api/v1/explain?pod=lab/exits') == *'exit code 1'* ]]; }
await has_ended

expire_readings
for level in "${!agents[@]}"; do
  for name in "${pods[@]}"; do get "$level" "/api/v1/explain?pod=lab/$name" >"$level.$name.http"; done
done
kill -KILL "${agents[@]}"
exit 0
