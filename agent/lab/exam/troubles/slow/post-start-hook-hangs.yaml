# https://github.com/kubernetes/kubernetes/issues/30042
# The program runs, but its postStart hook has not returned. The pod stays in ContainerCreating, and no Event warns.
# The hook ends after four minutes, because the kubelet may not remove the pod before.
steps:
- create: pod/main
until: Started container main
problem: not_started
facts: [postStart]
within: 130
twin: {change: {sleep 240: sleep 1}}
---
kind: Pod
spec:
  containers: [{lifecycle: {postStart: {exec: {command: [/trouble, sleep 240, exit 0]}}}}]
