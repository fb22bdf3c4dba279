# The kubelet calls this a timeout.
until: 'Unhealthy: .*timeout: failed to connect'
within: 45
problem: not_ready
facts: [Check its port]
never: [timeoutSeconds]
---
kind: Pod
spec:
  hostNetwork: false
  containers: [{readinessProbe: {grpc: {port: 9000}}}]
