# It is throttled, but its probe cannot have run yet.
until: restartCount:1
problem: error
facts: [code 1]
describe: ['FATAL: bad configuration']
never: [probe fail, probe may]
also: [throttled]
---
kind: Pod
spec:
  containers:
  - args: [once, spin 1, sleep 40, 'message FATAL: bad configuration', exit 1]
    resources: {requests: {cpu: 20m}, limits: {cpu: 50m}}
    livenessProbe: {exec: {command: [/trouble, exit 0]}, initialDelaySeconds: 300}
