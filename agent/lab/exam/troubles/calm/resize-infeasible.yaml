steps:
- until: ready:true
- run: >
    kubectl patch pod main --subresource resize -p '{"spec": {"containers": [{"name": "main", "resources": {"requests": {"memory": "64Gi"}}}]}}'
until: Infeasible
problem: resize_infeasible
describe: [memory]
---
kind: Pod
spec:
  containers: [{resources: {requests: {memory: 8Mi}}}]
