#!/bin/bash
# hidden.sh: runs two agents as containers that do not have the node's namespaces: one in its own cgroup namespace, one in its own pid
# namespace. Leaves the scrape and the log of each.
set -u
. "$(dirname "$0")/tree.sh"
. "$guest/agent.sh"
pod=kubepods.slice/kubepods-besteffort.slice/kubepods-besteffort-pod11111111_2222_4333_8444_000000000003.slice
scope=$(scope $pod 5)
mkdir -p "/sys/fs/cgroup/$scope" /sys/fs/cgroup/agent
inner kubepods.slice kubepods.slice/kubepods-besteffort.slice $pod
run_in "$scope" 1000 sleep infinity

start_agent cgroup_namespace bash -c 'echo 0 >/sys/fs/cgroup/agent/cgroup.procs
  exec unshare --cgroup --mount bash -c "umount /sys/fs/cgroup && mount -t cgroup2 cgroup2 /sys/fs/cgroup && exec \"\$@\"" agent "$@"' agent
start_agent pid_namespace unshare --pid --fork --kill-child --mount-proc
for name in cgroup_namespace pid_namespace; do
  await is_ready $name
  await_ticks $name 4 # so that a message that is repeated would be seen
  get $name /metrics >$name.http
done
exit 0
