until: restartCount:[2-9]
problem: error
facts: [code 3]
describe: [cannot reach the database]
meanwhile: [ended] # the kubelet removes an exit from the status after seconds
---
kind: Pod
spec:
  containers: [{args: [message cannot reach the database, exit 3]}]
