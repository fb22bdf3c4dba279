# It is idle for most of the time, and each short burst is throttled.
until: ready:true
problem: throttled_in_bursts
facts: [100m]
---
kind: Pod
spec:
  containers: [{args: [burst 200 20], resources: {requests: {cpu: 20m}, limits: {cpu: 100m}}}]
