# As process 1, it ends with 139.
until: phase:Failed
problem: error
facts: [Node.js ran out of heap, code 139]
says: [JavaScript heap out of memory]
never: [SIGSEGV]
---
kind: Pod
spec:
  restartPolicy: Never
  containers:
  - image: lab/programs:1
    args:
    - |
      exec node --max-old-space-size=16 -e 'const all = []; for (;;) all.push(new Array(10000).fill(0))'
