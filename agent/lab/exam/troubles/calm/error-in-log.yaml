# The termination message is the end of the log.
until: phase:Failed
problem: error
facts: [code 2]
describe: ['panic: no such table']
---
kind: Pod
spec:
  restartPolicy: Never
  containers: [{args: ['log panic: no such table', exit 2], terminationMessagePolicy: FallbackToLogsOnError}]
