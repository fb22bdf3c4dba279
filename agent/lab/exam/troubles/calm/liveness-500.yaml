# The liveness probe gets 500, and the program answers SIGTERM with 1.
until: restartCount:[1-9]
problem: probe_failed
facts: [liveness]
describe: ['500']
never: [log should say]
twin: {change: {serve 500: serve 200}}
---
kind: Pod
spec:
  hostNetwork: false
  containers:
  - args: [on-term 1, serve 500]
    livenessProbe: {httpGet: {port: 8080}, initialDelaySeconds: 10, periodSeconds: 5, timeoutSeconds: 30}
