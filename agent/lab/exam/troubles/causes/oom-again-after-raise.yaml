# The first advice was too small a step.
steps:
- until: restartCount:[1-9]
- run: kubectl set resources deploy/main --limits=memory=124Mi
until: '(?m)^(?=.*124Mi).*exitCode:137'
problem: oom_killed
meanwhile: [oom_killed]
facts: [124Mi]
says: [limits=memory=248Mi]
never: [rollout undo]
twin: {change: {hold 200: hold 60}, until: '(?s)\A(?=.* deleted).*ready:true', meanwhile: [oom_killed, killed]}
cure: true
---
kind: Deployment
spec:
  template: {spec: {containers: [{args: [sleep 8, hold 200], resources: {requests: {memory: 16Mi}, limits: {memory: 24Mi}}}]}}
