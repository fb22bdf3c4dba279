# Only an Event has the cause.
until: FailedMount
problem: not_started
describe: [secret "certificates" not found]
---
kind: Pod
spec:
  volumes: [{name: tls, secret: {secretName: certificates}}]
  containers: [{volumeMounts: [{name: tls, mountPath: /tls}]}]
