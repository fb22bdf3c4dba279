# An emptyDir is close to its sizeLimit.
until: ready:true
problem: storage_near_limit
within: 135
facts: [19Mi of volume cache.*20Mi]
twin: {change: {20Mi: 40Mi}}
cure: true
---
kind: Pod
spec:
  volumes: [{name: cache, emptyDir: {sizeLimit: 20Mi}}]
  containers: [{args: [take 19 /cache/file], volumeMounts: [{name: cache, mountPath: /cache}]}]
