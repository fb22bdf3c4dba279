# https://github.com/kubernetes/kubernetes/issues/73118
# The work is done, but the Job never completes, because the container proxy still runs. It should be a native sidecar.
# In the twin it is one. The kubelet stops it with 143, which is no failure: https://github.com/kubernetes/kubectl/issues/1739
until: reason:Completed
problem: kept_running
facts: [proxy, still run|keeps running|sidecar]
never: [should keep running, readiness probe fail]
within: 70
twin:
  change: {'- {name: proxy,': "initContainers:\n      - {name: proxy, restartPolicy: Always,"}
  until: 'Completed: Job'
---
kind: Job
spec:
  template:
    spec:
      restartPolicy: Never
      containers:
      - {args: [sleep 5, exit 0]}
      - {name: proxy, args: [on-term 143]}
