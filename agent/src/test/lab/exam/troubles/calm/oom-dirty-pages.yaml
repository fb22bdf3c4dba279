# The disk takes nothing, so pages that wait for it fill the limit.
steps:
- run: stall_disk
- create: pod/main
- until: phase:(Failed|Succeeded)
- run: resume_disk
until: phase:Failed
problem: oom_killed
facts: [not yet written to disk, writes faster than the disk]
twin: {change: {dump 60 /dev/oom-dirty-pages: dump 8 /dev/oom-dirty-pages-twin}, until: phase:Succeeded}
---
kind: Pod
spec:
  restartPolicy: Never
  containers:
  - args: [sleep 5, dump 60 /dev/oom-dirty-pages, exit 0]
    resources: {requests: {memory: 8Mi}, limits: {memory: 32Mi}}
    securityContext: {privileged: true}
