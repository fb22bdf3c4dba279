until: 'Unhealthy: .*503'
problem: not_ready
facts: [readiness]
describe: ['503']
within: 100
twin: {change: {serve 503: serve 200}}
---
kind: Pod
spec:
  hostNetwork: false
  containers:
  - args: [serve 503]
    readinessProbe: {httpGet: {port: 8080}, periodSeconds: 5, timeoutSeconds: 30}
