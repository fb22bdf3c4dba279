# Only the JVM's own threads and a timer still run. The kill comes within a minute of the start.
until: restartCount:[1-9]
problem: probe_failed
facts: ['hangs, or waits']
also: [cpu_contention]
never: [timeoutSeconds from]
---
kind: Pod
spec:
  hostNetwork: false
  containers:
  - image: lab/programs:1
    command: [java, -Xmx32m, -cp, /opt/programs, Deadlock]
    resources: {requests: {cpu: 300m}}
    livenessProbe: {httpGet: {port: 8080}, initialDelaySeconds: 30, timeoutSeconds: 2}
