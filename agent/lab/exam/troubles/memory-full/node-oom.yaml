# Has no limit, and takes all memory that pods may use. Its priority keeps the kubelet from evicting it first.
until: phase:Failed
problem: node_oom_killed
facts: [node]
never: [its memory limit of]
meanwhile: [oom_killed] # without an agent, the status does not say whose limit it was
---
kind: Pod
spec:
  restartPolicy: Never
  priorityClassName: system-cluster-critical
  containers: [{args: [sleep 3, hold 2000]}]
