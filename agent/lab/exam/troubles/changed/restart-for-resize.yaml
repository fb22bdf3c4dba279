# The resize policy asks for a restart. The program answers SIGTERM with 0.
steps:
- until: ready:true
- run: >
    sleep 20;
    kubectl patch pod main --subresource resize -p '{"spec": {"containers": [{"name": "main", "resources": {"limits": {"memory": "96Mi"}}}]}}'
until: ready:true,restartCount:1
within: 60
never: [should keep running]
---
kind: Pod
spec:
  containers:
  - args: [hold 4]
    resources: {requests: {memory: 16Mi}, limits: {memory: 64Mi}}
    resizePolicy: [{resourceName: memory, restartPolicy: RestartContainer}]
