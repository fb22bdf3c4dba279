apiVersion: apps/v1
kind: Deployment
metadata:
  name: web-v1
  namespace: shop
spec:
  selector:
    matchLabels:
      app: a
  template:
    metadata:
      labels:
        app: a
    spec:
      containers:
      - image: a
        name: c
        resources:
          limits:
            memory: 2Gi
          requests:
            cpu: "1"
            memory: 1Gi
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    kubepods-exporter/sized: no,c
  name: web.v1
  namespace: shop
spec:
  selector:
    matchLabels:
      app: a
  template:
    metadata:
      labels:
        app: a
    spec:
      containers:
      - image: a
        name: c
        resources:
          limits:
            memory: 3Gi
          requests:
            cpu: "1"
            memory: 1Gi
      - image: a
        name: log
      initContainers:
      - image: a
        name: first
      - image: a
        name: "no"
        resources:
          limits:
            memory: 2Gi
          requests:
            cpu: "2"
            memory: 1Gi
---
apiVersion: batch/v1
kind: CronJob
metadata:
  annotations:
    kubepods-exporter/sized: c
  name: backup
  namespace: shop
spec:
  jobTemplate:
    spec:
      template:
        spec:
          containers:
          - image: a
            name: c
            resources:
              limits:
                memory: 4Gi
              requests:
                cpu: "1"
                memory: 1Gi
          restartPolicy: Never
  schedule: 0 2 * * *
