# One index of a Job fails, and the other completes.
until: FailedIndexes
problem: workload_failed
facts: ['Failed indexes: 1', backoffLimitPerIndex]
also: [error]
---
kind: Job
spec:
  completionMode: Indexed
  completions: 2
  parallelism: 2
  backoffLimitPerIndex: 0
  template:
    spec:
      restartPolicy: Never
      containers: [{args: [sleep 3, exit $(I)], env: [{name: I, valueFrom: {fieldRef: {fieldPath: "metadata.annotations['batch.kubernetes.io/job-completion-index']"}}}]}]
