# Leaves 4 % of the node's disk, and the lab's kubelet evicts at 2 %. The twin is a neighbour, which the kubelet would evict later.
# This wave is the last, because the kubelet frees the space up to a minute after the pod is gone.
until: ready:true
problem: fills_node_disk
within: 135
facts: [fills-node-disk/main uses, files of container main, nodefs.available]
twin: {change: {leave 4: take 8}}
---
kind: Pod
spec:
  containers: [{args: [leave 4 /file]}]
