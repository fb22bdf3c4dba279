until: ready:true
problem: pod_throttled
container: log
within: 60
facts: [sidecar, limits.cpu of log to 30m]
also: [pod_throttled]
# The runtime's start of two containers can reach so small a limit.
twin: {change: {spin 1: sleep 1}, meanwhile: [pod_throttled]}
---
kind: Pod
spec:
  resources: {requests: {cpu: 20m}, limits: {cpu: 60m}}
  containers: [{args: [sleep 1]}, {name: log, args: [spin 1]}]
