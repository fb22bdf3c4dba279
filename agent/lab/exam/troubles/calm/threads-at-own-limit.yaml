# The container is at its own pids.max. The pod's is higher.
until: ready:true
problem: threads_refused
container: main
facts: [its own limit of 20]
also: [threads_near_limit]
never: [podPidsLimit]
twin: {change: {threads 30: threads 10}}
---
kind: Pod
spec:
  containers: [{args: [limit-threads 20, threads 30], securityContext: {privileged: true}}]
