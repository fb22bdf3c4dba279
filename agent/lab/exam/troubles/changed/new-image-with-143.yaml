# The kubelet restarts the container for a new image. The program ends with 143, as one does that leaves SIGTERM to the kernel.
steps:
- until: ready:true
- run: sleep 20; kubectl set image pod/main main=docker.io/lab/trouble:1
until: ready:true,restartCount:1
within: 60
---
kind: Pod
spec:
  containers: [{args: [on-term 143]}]
