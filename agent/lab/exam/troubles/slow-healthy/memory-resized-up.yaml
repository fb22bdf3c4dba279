# Its cache is larger than the first limit. The owner raises that in time.
steps:
- until: ready:true
- run: >
    load 9018 'fill(150, 900, 100)';
    sleep 240;
    kubectl patch pod main --subresource resize -p '{"spec": {"containers": [{"name": "main", "resources": {"limits": {"memory": "256Mi"}}}]}}'
until: 'memory:256Mi'
also: [cpu_contention]
---
kind: Pod
spec:
  containers:
  - image: lab/programs:1
    command: [server]
    env: [{name: PORT, value: '9018'}]
    resources: {requests: {cpu: 20m, memory: 64Mi}, limits: {memory: 96Mi}}
