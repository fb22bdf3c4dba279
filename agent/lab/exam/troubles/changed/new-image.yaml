# The kubelet restarts the container for a new image. The program answers SIGTERM with 0, so it seems to have ended by itself.
steps:
- until: ready:true
- run: sleep 20; kubectl set image pod/main main=docker.io/lab/trouble:1
until: ready:true,restartCount:1
within: 60
never: [should keep running]
---
kind: Pod
spec:
  containers: [{args: [hold 4]}]
