until: CreateContainerConfigError
problem: not_started
describe: ["couldn't find key url"]
twin: {change: {'uri:': 'url:'}}
---
kind: ConfigMap
data: {uri: db}
---
kind: Pod
spec:
  containers: [{env: [{name: URL, valueFrom: {configMapKeyRef: {name: main, key: url}}}]}]
