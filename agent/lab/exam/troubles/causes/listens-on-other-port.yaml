until: 'Unhealthy: .*refused'
within: 60
problem: not_ready
facts: ['listens only on \*:8080', from 80 to 8080]
twin: {change: {'port: 80': 'port: 8080'}}
cure: true
---
kind: Pod
spec:
  hostNetwork: false
  containers: [{args: [serve 200], readinessProbe: {httpGet: {port: 80}, timeoutSeconds: 10}}]
