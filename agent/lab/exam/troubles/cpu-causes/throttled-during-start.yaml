# The JVM needs over a minute to start at this limit, and the liveness probe allows 45 s.
until: restartCount:[1-9]
problem: probe_failed
also: [throttled, throttled_in_bursts]
facts: ['Raise limits.cpu from 20m to .*failureThreshold']
twin: {change: {', limits: {cpu: 20m}': ''}, also: [cpu_contention]}
cure: true
---
kind: Pod
spec:
  hostNetwork: false
  terminationGracePeriodSeconds: 2
  containers:
  - image: lab/programs:1
    args:
    - |
      echo 'class A { public static void main(String[] a) throws Exception { var s = new java.net.ServerSocket(8080); for (;;) s.accept().close(); } }' >A.java
      exec java -XX:TieredStopAtLevel=1 A.java
    resources: {requests: {cpu: 20m}, limits: {cpu: 20m}}
    livenessProbe: {tcpSocket: {port: 8080}, initialDelaySeconds: 25, timeoutSeconds: 5}
