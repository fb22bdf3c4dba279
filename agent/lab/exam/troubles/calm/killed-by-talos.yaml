# Does what the OOM handler of Talos does: it writes a line to the kernel log, and kills the whole pod with its sandbox.
steps:
- until: ready:true
- run: sleep 15 # the agent must have seen its cgroup
- run: >
    if [[ $namespace == *-twin ]]; then exit; fi;
    pod=$(dirname "$(scope_of 'kill me, talos')");
    echo '[talos] Sending SIGKILL to cgroup {"component": "controller-runtime", "controller": "runtime.OOMController", "cgroup": "'$pod'"}' >/dev/kmsg;
    echo 1 >"$pod/cgroup.kill"
until: ready:true,restartCount:1
problem: oom_handler_killed
facts: [killed for memory by Talos]
never: [probe, probably]
twin: {change: {'kill me, talos': spare me}}
---
kind: Pod
spec:
  containers:
  - args: ['log kill me, talos']
    livenessProbe: {exec: {command: [/trouble, exit 0]}, periodSeconds: 600, timeoutSeconds: 60, failureThreshold: 1}
