# The warnings have reached their rate limit when the program ends. Its liveness probe has never failed.
until: restartCount:1
within: 40
problem: killed
also: [not_ready]
meanwhile: [probe_failed]
facts: [code 143]
---
kind: Pod
spec:
  hostNetwork: false
  containers:
  - args: [serve 503, once, sleep 50, exit 143]
    readinessProbe: {httpGet: {port: 8080}, periodSeconds: 1, timeoutSeconds: 20}
    livenessProbe: {tcpSocket: {port: 8080}, timeoutSeconds: 20}
