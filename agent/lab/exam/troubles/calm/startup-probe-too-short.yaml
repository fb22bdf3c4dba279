# The startup probe allows 3 × 5 s.
until: restartCount:[1-9]
problem: probe_failed
facts: [startup, failureThreshold]
describe: [connection refused]
never: [liveness probe, neighbour]
also: [not_ready]
twin: {change: {'failureThreshold: 3': 'failureThreshold: 60', sleep 600: sleep 20}}
cure: {change: {sleep 600: sleep 60}}
---
kind: Pod
spec:
  hostNetwork: false
  containers:
  - args: [on-term 143, sleep 600, serve 200]
    startupProbe: {httpGet: {port: 8080}, periodSeconds: 5, failureThreshold: 3, timeoutSeconds: 30}
    livenessProbe: {httpGet: {port: 8080}, timeoutSeconds: 30}
