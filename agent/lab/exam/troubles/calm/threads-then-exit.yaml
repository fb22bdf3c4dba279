# The program ends at once when the pod's pids.max refuses a thread.
until: phase:Failed
problem: error
facts: [could not start a thread, podPidsLimit]
says: [limit of 20]
twin: {change: {threads 30: threads 10}}
---
kind: Pod
spec:
  restartPolicy: Never
  containers: [{args: [sleep 10, limit-threads 20 .., threads 30, or-exit 1], securityContext: {privileged: true}}]
