apiVersion: apps/v1
kind: Deployment
metadata: {name: web.v1}
spec:
  selector: {matchLabels: {app: a}}
  template:
    metadata: {labels: {app: a}}
    spec:
      initContainers: [{name: first, image: a}, {name: "no", image: a, resources: {requests: {cpu: "1", memory: 1Gi}, limits: {memory: 2Gi}}}]
      containers: [{name: c, image: a, resources: {requests: {cpu: "1", memory: 1Gi}, limits: {memory: 2Gi}}}, {name: log, image: a}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web-v1}
spec:
  selector: {matchLabels: {app: a}}
  template:
    metadata: {labels: {app: a}}
    spec:
      containers: [{name: c, image: a, resources: {requests: {cpu: "1", memory: 1Gi}, limits: {memory: 2Gi}}}]
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: backup, namespace: shop}
spec:
  schedule: 0 2 * * *
  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: a, resources: {requests: {cpu: "1", memory: 1Gi}, limits: {memory: 2Gi}}}]}}}}
