# The init container is done, and then the native sidecar crashes.
until: restartCount:1
problem: error
container: proxy
facts: [code 5]
twin: {change: {exit 5: sleep 1}}
---
kind: Job
spec:
  template:
    spec:
      restartPolicy: Never
      initContainers:
      - {name: prepare, args: [exit 0]}
      - {name: proxy, restartPolicy: Always, args: [once, sleep 15, exit 5]}
      containers: [{}]
