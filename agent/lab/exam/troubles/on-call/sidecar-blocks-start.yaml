# The startup probe of a sidecar keeps failing, so main never starts.
until: Unhealthy
problem: not_started
container: proxy
facts: [sidecar, startup probe]
describe: [connection refused]
within: 70
---
kind: Pod
spec:
  initContainers: [{name: proxy, restartPolicy: Always, startupProbe: {tcpSocket: {port: 18099}, periodSeconds: 10, failureThreshold: 600}}]
  containers: [{}]
