# It is idle for most of the time, and each short burst is throttled.
# It has a wave of its own, because it would wait for the CPU beside busy pods.
until: ready:true
problem: throttled_in_bursts
within: 60
meanwhile: [throttled] # a new agent may have seen only a burst
facts: [400m]
cure: true
---
kind: Pod
spec:
  containers: [{args: [burst 1000 30], resources: {requests: {cpu: 20m}, limits: {cpu: 400m}}}]
