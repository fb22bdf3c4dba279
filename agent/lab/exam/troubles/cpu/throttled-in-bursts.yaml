# It is idle for most of the time, and each short burst is throttled.
until: ready:true
problem: throttled_in_bursts
facts: [400m]
---
kind: Pod
spec:
  containers: [{args: [burst 1000 30], resources: {requests: {cpu: 20m}, limits: {cpu: 400m}}}]
