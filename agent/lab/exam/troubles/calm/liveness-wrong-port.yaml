# The program answers SIGTERM with 0, so its end looks harmless.
until: restartCount:[1-9]
problem: probe_failed
facts: [liveness, '8081']
describe: [connection refused]
cure: true
---
kind: Pod
spec:
  hostNetwork: false
  containers:
  - args: [serve 200]
    livenessProbe: {tcpSocket: {port: 8081}, periodSeconds: 5, timeoutSeconds: 30}
