# The init container is done, and then a more important pod needs the node's port.
steps:
- until: phase:Running
- create: pod/urgent
until: main-\w+ deleted
ask: job/main
problem: preempted
also: [workload_failed]
---
kind: Job
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      initContainers: [{name: prepare, args: [exit 0]}]
      containers: [{args: [on-term 143], ports: [{containerPort: 7001}]}]
---
kind: Pod
metadata: {name: urgent}
spec:
  priorityClassName: high
  containers: [{ports: [{containerPort: 7001}]}]
