# The keys are those of the plugin's edits, so that a script can follow a fix.
first: hold 48
requests: {memory: 16Mi}
limits: {memory: 96Mi}
livenessProbe: {tcpSocket: {port: 8080}, initialDelaySeconds: 20, timeoutSeconds: 20}
