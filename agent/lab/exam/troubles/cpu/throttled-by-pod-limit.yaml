until: ready:true
problem: pod_throttled
within: 60
facts: [60m, pod]
cure: true
---
kind: Pod
spec:
  resources: {requests: {cpu: 20m}, limits: {cpu: 60m}}
  containers: [{args: [spin 1]}]
