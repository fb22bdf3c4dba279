# An answer takes 200 ms of CPU time, which is at least 4 s at this limit.
until: restartCount:[1-9]
problem: probe_failed
facts: [liveness, throttled|CPU limit]
describe: [Timeout exceeded|deadline exceeded]
also: [throttled, throttled_in_bursts] # in the first seconds of the next instance
cure: true
---
kind: Pod
spec:
  hostNetwork: false
  containers:
  - args: [on-term 143, work 200, serve 200, spin 1]
    resources: {requests: {cpu: 20m}, limits: {cpu: 50m}}
    livenessProbe: {httpGet: {port: 8080}, initialDelaySeconds: 25, periodSeconds: 3}
