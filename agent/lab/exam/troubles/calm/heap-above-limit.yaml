# GOMEMLIMIT was not lowered together with the memory limit.
until: ready:true
problem: heap_too_large
facts: [GOMEMLIMIT, 1Gi, 64Mi]
twin: {change: {1GiB: 56MiB}}
cure: true
---
kind: Pod
spec:
  containers: [{args: [hold 8], env: [{name: GOMEMLIMIT, value: 1GiB}], resources: {requests: {memory: 16Mi}, limits: {memory: 64Mi}}}]
