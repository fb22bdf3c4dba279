# https://github.com/deckhouse/deckhouse/issues/6368
# The image has no curl, so Events warn of the liveness probe. The kubelet ignores a probe that it cannot run, and kills nothing.
# The restart comes from the program's own error, which the report does not have.
until: (?s)\A(?=.*Liveness probe errored).*ready:true,restartCount:1
problem: error
facts: [code 1\b]
describe: ['FATAL: lost the lease', curl]
never: [failed (its |the )?liveness probe, probe may]
twin: {change: {'curl, --version': '/trouble, exit 0', ", 'message FATAL: lost the lease', exit 1": ''}}
---
kind: Pod
spec:
  containers:
  - args: [once, sleep 60, 'message FATAL: lost the lease', exit 1]
    livenessProbe: {exec: {command: [curl, --version]}, periodSeconds: 10, timeoutSeconds: 30}
