# It crashes after 65 s, while the postStart hook of a second container still holds back the status. The sandbox never changes.
until: restartCount:1
problem: error
facts: [database]
also: [not_started, not_ready]
never: [sandbox]
---
kind: Pod
spec:
  containers:
  - args: [once, sleep 65, 'message FATAL no database', exit 1]
  - {name: proxy, lifecycle: {postStart: {exec: {command: [/trouble, sleep 85, exit 0]}}}}
