# Written by kubectl kubepods advise -o kustomize. List this directory under components in an overlay.
# These values replace those of the base. The next run keeps them, unless it recommends other ones.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:

# CronJob/backup
#   Container c, limits.memory from 2Gi to 4Gi: why.
- target:
    kind: CronJob
    name: "backup"
    namespace: "shop|default"
  patch: |
    apiVersion: "batch/v1"
    kind: "CronJob"
    metadata:
      name: "backup"
      annotations:
        kubepods-exporter/sized: "c"
    spec:
      jobTemplate:
        spec:
          template:
            spec:
              containers:
              - name: "c"
                resources:
                  requests:
                    cpu: "1"
                    memory: "1Gi"
                  limits:
                    memory: "4Gi"

# Deployment/elsewhere
#   Container c, requests.memory from 1Gi to 2Gi: why.
- target:
    kind: Deployment
    name: "elsewhere"
    namespace: "shop|default"
  patch: |
    apiVersion: "apps/v1"
    kind: "Deployment"
    metadata:
      name: "elsewhere"
      annotations:
        kubepods-exporter/sized: "c"
    spec:
      template:
        spec:
          containers:
          - name: "c"
            resources:
              requests:
                memory: "2Gi"

# Deployment/web.v1
#   Container no, requests.cpu from 1 to 2: why.
#   Container c, requests.cpu stays: it needs 2, but the HorizontalPodAutoscaler h scales by requests.cpu.
#   Container c, limits.memory from 2Gi to 3Gi: a?resources: [b]?c?d??e.
#   If you raise requests.cpu of c to 2, lower the target of the HorizontalPodAutoscaler h from 80 % to 40 %. That keeps the number of replicas.
- target:
    kind: Deployment
    name: "web[.]v1"
    namespace: "shop|default"
  patch: |
    apiVersion: "apps/v1"
    kind: "Deployment"
    metadata:
      name: "web.v1"
      annotations:
        kubepods-exporter/sized: "no,c"
    spec:
      template:
        spec:
          initContainers:
          - name: "first"
          - name: "no"
            resources:
              requests:
                cpu: "2"
                memory: "1Gi"
              limits:
                memory: "2Gi"
          containers:
          - name: "c"
            resources:
              requests:
                cpu: "1"
                memory: "1Gi"
              limits:
                memory: "3Gi"
          - name: "log"

# Rollout/x?resources: [injected.yaml] cannot be patched. Change it by hand.
#   Container c, limits.memory from 2Gi to 4Gi: why.
