until: ready:true
problem: throttled
within: 60
facts: [50m, limit]
twin: {change: {spin 1: sleep 1, 'cpu: 50m': 'cpu: 1'}}
cure: true
---
kind: Pod
spec:
  containers: [{args: [spin 1], resources: {requests: {cpu: 20m}, limits: {cpu: 50m}}}]
