# A partition holds a rollout at one of two replicas for eight minutes, on purpose. Then the other one follows.
steps:
- until: main-1 .*ready:true
- run: >
    sleep 360;
    kubectl set env statefulset/main VERSION=2;
    sleep 480;
    kubectl patch statefulset main -p '{"spec": {"updateStrategy": {"rollingUpdate": {"partition": 0}}}}';
    sleep 120
until: main-0 .*ready:true
also: [cpu_contention]
---
kind: StatefulSet
spec:
  replicas: 2
  minReadySeconds: 10
  updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 1}}
  template:
    spec:
      hostNetwork: false
      terminationGracePeriodSeconds: 30
      containers:
      - image: lab/programs:1
        command: [gunicorn, --pythonpath, /opt/programs, -b, '0.0.0.0:9205', -t, '120', 'server:app']
        env: [{name: VERSION, value: '1'}]
        resources: {requests: {cpu: 20m, memory: 64Mi}, limits: {memory: 128Mi}}
        startupProbe: {httpGet: {port: 9205, path: /ready/0/0}, periodSeconds: 10, timeoutSeconds: 5, failureThreshold: 30}
        readinessProbe: {httpGet: {port: 9205, path: /ready/0/0}, periodSeconds: 20, timeoutSeconds: 10}
