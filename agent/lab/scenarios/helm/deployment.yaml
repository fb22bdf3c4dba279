apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}
spec:
  selector:
    matchLabels:
      app: {{ .Release.Name }}
  template:
    metadata:
      labels:
        app: {{ .Release.Name }}
    spec:
      containers:
      - name: main
        image: lab/trouble:1
        args: [{{ .Values.first }}, serve 200]
        resources: {{ pick .Values "limits" "requests" | toJson }}
        readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 5, timeoutSeconds: 20}
        livenessProbe: {{ toJson .Values.livenessProbe }}
        ports: [{containerPort: 8080}]
