# https://github.com/Azure/ACS/issues/87
# The pod's sandbox dies, so the kubelet stops the healthy container and starts it in a new one.
# The program answers SIGTERM with 0, so it seems to have ended by itself. Only a Normal Event has the cause.
steps:
- until: ready:true
- run: >
    ctr -n k8s.io tasks kill -s SIGKILL "$(ctr -n k8s.io containers ls -q
    'labels."io.cri-containerd.kind"==sandbox,labels."io.kubernetes.pod.namespace"=='$namespace)"
until: (?s)\A(?=.*SandboxChanged).*ready:true,restartCount:1
problem: stopped|restarted
facts: [sandbox]
also: [ended]
describe: [sandbox]
never: [should keep running]
---
kind: Pod
spec:
  containers: [{}]
