# The kubelet stops the container, which exits with 0.
until: (?s)\A(?=.*FailedPostStartHook).*terminated
problem: hook_failed
describe: [PostStart]
---
kind: Pod
spec:
  restartPolicy: Never
  containers: [{lifecycle: {postStart: {exec: {command: [/trouble, exit 1]}}}}]
