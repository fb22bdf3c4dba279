# https://github.com/kubernetes/kubernetes/issues/74848
# The program fails with 7. With OnFailure, the Job deletes its pod at the backoff limit, so only the node can tell.
# The last run ends with 143 because of that deletion, which is not the cause.
until: (?s)\A(?=.* deleted).*BackoffLimitExceeded
problem: error
facts: [code 7]
also: [workload_failed, stopped]
describe: [backoff limit]
never: [Check -n]
twin: {change: {exit 7: exit 0}, until: 'Completed: Job'}
---
kind: Job
spec:
  backoffLimit: 1
  template:
    spec:
      restartPolicy: OnFailure
      containers: [{args: [on-term 143, sleep 30, exit 7]}]
