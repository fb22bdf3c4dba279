until: (?s)\A(?=.* deleted).*DeadlineExceeded
problem: deadline_exceeded
describe: [deadline]
never: [Check -n]
twin: {change: {sleep 600: sleep 1, 'Seconds: 30': 'Seconds: 600'}, until: 'Completed: Job'}
---
kind: Job
spec:
  activeDeadlineSeconds: 30
  template:
    spec:
      restartPolicy: Never
      containers: [{args: [sleep 600, exit 0]}]
