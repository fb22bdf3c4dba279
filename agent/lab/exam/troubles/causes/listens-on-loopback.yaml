until: 'Unhealthy: .*refused'
within: 60
problem: not_ready
facts: ['listens only on 127.0.0.1:8080', listen on 0.0.0.0]
twin: {change: {127.0.0.1: 0.0.0.0}}
---
kind: Pod
spec:
  hostNetwork: false
  containers:
  - image: lab/programs:1
    args: [exec memcached -u root -l 127.0.0.1 -p 8080]
    readinessProbe: {tcpSocket: {port: 8080}, timeoutSeconds: 10}
