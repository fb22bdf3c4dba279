# Two containers that want more CPU than their pod's limit.
apiVersion: v1
kind: Pod
metadata: {name: crowded, namespace: lab}
spec:
  nodeName: NODE
  hostNetwork: true
  terminationGracePeriodSeconds: 1
  resources: {requests: {cpu: 20m, memory: 16Mi}, limits: {cpu: 50m, memory: 64Mi}}
  containers:
  - {name: a, image: "lab/box:1", command: [sh, -c, "while :; do :; done"]}
  - {name: b, image: "lab/box:1", command: [sh, -c, "while :; do :; done"]}
---
# Nearly as many threads as the kubelet's podPidsLimit allows.
apiVersion: v1
kind: Pod
metadata: {name: threads, namespace: lab}
spec:
  nodeName: NODE
  hostNetwork: true
  terminationGracePeriodSeconds: 1
  containers:
  - {name: main, image: "lab/box:1", command: [sh, -c, "for each in $(seq 55); do sleep 1000000 & done; wait"]}
---
# Sets a limit for a part of its own processes, as Docker or systemd in a container does. A privileged container sees the cgroups of the whole node.
# In a pod's command, $$$$ is the shell's $$.
apiVersion: v1
kind: Pod
metadata: {name: nested, namespace: lab}
spec:
  nodeName: NODE
  hostNetwork: true
  terminationGracePeriodSeconds: 1
  containers:
  - name: runner
    image: lab/box:1
    securityContext: {privileged: true}
    command:
    - sh
    - -c
    - |
      cd "/sys/fs/cgroup$(sed s/^0::// /proc/self/cgroup)"
      mkdir init inner
      echo 1 >init/cgroup.procs
      echo +memory >cgroup.subtree_control
      echo 32M >inner/memory.max
      sh -c 'echo $$$$ >inner/cgroup.procs; exec dd if=/dev/zero of=/dev/null bs=100M count=1'
      exec sleep 1000000
    resources: {requests: {memory: 16Mi}, limits: {memory: 128Mi}}
