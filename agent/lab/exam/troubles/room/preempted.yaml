steps:
- until: ready:true
- create: pod/urgent
until: main deleted
ask: pod/main
problem: preempted
facts: [urgent]
---
kind: Pod
spec:
  containers: [{resources: {requests: {cpu: 400m}}}]
---
kind: Pod
metadata: {name: urgent}
spec:
  priorityClassName: high
  containers: [{resources: {requests: {cpu: 400m}}}]
