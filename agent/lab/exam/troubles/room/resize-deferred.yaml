# It is throttled, and the raise that would help waits for room on the node.
steps:
- until: (?s)\A(?=.*^main [^\n]*ready:true).*^other [^\n]*ready:true
- run: sleep 10 # until it is throttled steadily
- run: >
    kubectl patch pod main --subresource resize -p '{"spec": {"containers": [{"name": "main",
    "resources": {"requests": {"memory": "400Mi"}, "limits": {"cpu": "500m"}}}]}}'
until: Deferred
ask: pod/main
problem: resize_deferred
facts: [enough resource]
also: [throttled]
never: [raise (its|the) (limits.cpu|CPU limit)]
meanwhile: [throttled]
---
kind: Pod
metadata: {name: other}
spec:
  containers: [{resources: {requests: {memory: 500Mi}}}]
---
kind: Pod
spec:
  containers: [{args: [spin 1], resources: {requests: {cpu: 20m, memory: 8Mi}, limits: {cpu: 50m}}}]
