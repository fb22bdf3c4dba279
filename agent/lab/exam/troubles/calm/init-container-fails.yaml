until: restartCount:[1-9]
problem: error
container: migrate
facts: [code 4]
describe: [schema is locked]
---
kind: Pod
spec:
  initContainers: [{name: migrate, args: [message schema is locked, exit 4]}]
  containers: [{}]
