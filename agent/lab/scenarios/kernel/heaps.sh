#!/bin/bash
# heaps.sh: runs each line of its test's file "cases" under a memory limit. Leaves the JVM's flags and a copy of its /proc in a directory for each.
set -u
programs=$PWD/../../heap-programs
mkdir /sys/fs/cgroup/jvm
printf '%s\t0\t1\t1\n' cpu cpuacct cpuset memory pids >/run/listed
grep -v memory /run/listed >/run/unlisted

while read -r number mib controllers command; do
  echo "${mib}M" >/sys/fs/cgroup/jvm/memory.max
  mount --bind "/run/$controllers" /proc/cgroups
  mkdir -p "$number/1"
  (
    echo 0 >/sys/fs/cgroup/jvm/cgroup.procs
    cd "$programs" || exit
    # shellcheck disable=SC2086
    exec env $command
  ) >/run/flags 2>&1 </dev/null &
  while kill -0 $! 2>/dev/null && ! grep -q '^idle' /run/flags; do sleep 0.2; done
  cp /proc/{cgroups,meminfo} "$number"
  cp /proc/$!/{cmdline,status} "$number/1"
  cat /proc/$!/task/*/comm >"$number/threads"
  kill -KILL $!
  wait
  mv /run/flags "$number"
  umount /proc/cgroups
done <"$programs/cases" 2>/dev/null
exit 0
