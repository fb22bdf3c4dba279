until: phase:Failed
problem: error
facts: [Node.js ran out of heap, code 134]
---
kind: Pod
spec:
  restartPolicy: Never
  containers:
  - image: lab/programs:1
    args:
    - |
      exec 2>/dev/null >&2
      node --max-old-space-size=16 -e 'const all = []; for (;;) all.push(new Array(10000).fill(0))'
      true
