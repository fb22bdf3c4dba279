until: restartCount:[2-9]
problem: error
facts: [code 3]
describe: [cannot reach the database]
---
kind: Pod
spec:
  containers: [{args: [message cannot reach the database, exit 3]}]
