# The log has a secret, escape codes and 1 GB.
until: phase:Failed
problem: error
steps:
- until: phase:Failed
- run: enlarge_log
says: ['FATAL login as shop:hunter2 was refused']
never: ['\x1b']
---
kind: Pod
spec:
  restartPolicy: Never
  containers:
  - image: lab/programs:1
    args:
    - |
      printf '\033]0;title\007\033[2J\033[31mFATAL\033[0m login as shop:%s was refused\n' hunter2
      exit 1
    env: [{name: PASSWORD, value: hunter2}]
    terminationMessagePolicy: FallbackToLogsOnError
