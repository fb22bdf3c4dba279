# Does what systemd-oomd does: it marks the container's cgroup (system call 188 is setxattr), and kills its processes.
steps:
- until: ready:true
- run: sleep 15 # the agent must have seen its cgroup
- run: >
    if [[ $namespace == *-twin ]]; then exit; fi;
    cgroup=$(cgroup_of 'kill me, oomd');
    perl -e 'syscall(188, @ARGV, 1, 0) == 0 or die $!' "$cgroup" user.oomd_ooms 1;
    echo 1 >"$cgroup/cgroup.kill"
until: phase:Failed
problem: oom_handler_killed
facts: [killed for memory by systemd-oomd]
never: [probably]
meanwhile: [killed] # if no agent has seen the mark
twin: {change: {'kill me, oomd': spare me}}
---
kind: Pod
spec:
  restartPolicy: Never
  containers: [{args: ['log kill me, oomd']}]
