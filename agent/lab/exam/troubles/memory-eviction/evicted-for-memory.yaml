# A neighbour fills the node, and this pod is evicted first. It answers SIGTERM with 0.
steps:
- until: ready:true
- run: sleep 20 # the kubelet ranks pods by statistics that can be 15 s old
- create: pod/hog
until: ^main .*phase:(Failed|Succeeded)
ask: pod/main
problem: evicted
facts: [memory, 50Mi, hog]
describe: [100Mi]
never: [should keep running]
---
kind: Pod
spec:
  containers: [{args: [hold 200], resources: {requests: {memory: 50Mi}}}]
---
kind: Pod
metadata: {name: hog}
spec:
  priorityClassName: high
  volumes: [{name: cgroup, hostPath: {path: /sys/fs/cgroup/kubepods.slice}}]
  containers: [{args: [fill 60], resources: {requests: {memory: 50Mi}}, volumeMounts: [{name: cgroup, mountPath: /kubepods, readOnly: true}]}]
