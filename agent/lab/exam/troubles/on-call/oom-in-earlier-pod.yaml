# A pod was OOM-killed, deleted, and created again with a higher limit.
steps:
- until: phase:Failed
- run: >-
    kubectl get pod main -o json |
    jq '{apiVersion, kind, metadata: {name: "main"}, spec} | .spec.containers[0].resources.limits.memory = "96Mi" | del(.spec.nodeName)' >/run/reused.json;
    kubectl delete pod main; kubectl create -f /run/reused.json
until: ready:true
note: oom_killed
meanwhile: [oom_killed]
facts: [earlier pod, 96Mi now]
---
kind: Pod
spec:
  restartPolicy: Never
  containers: [{args: [sleep 8, hold 30], resources: {requests: {memory: 16Mi}, limits: {memory: 24Mi}}}]
