# The limit was too low, and has been raised. The new pod is healthy.
steps:
- until: restartCount:[1-9]
- run: kubectl set resources deploy/main --limits=memory=96Mi
until: (?s)\A(?=.* deleted).*ready:true
note: oom_killed
meanwhile: [oom_killed]
facts: [24Mi, template .* 96Mi]
---
kind: Deployment
spec:
  template: {spec: {containers: [{args: [sleep 8, hold 30], resources: {requests: {memory: 16Mi}, limits: {memory: 24Mi}}}]}}
