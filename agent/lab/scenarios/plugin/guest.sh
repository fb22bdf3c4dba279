#!/bin/bash
# Runs every command of the kubectl plugin on the cluster of shared/guest.sh, as a user with only the chart's roles: first with private reports, then with
# TLS and tokens too. For each command, $out gets a file with its output and exit code. $out/tenant has the status that a pod gets for each path in
# $share/paths.
set -eu
. "$share/k9s.sh"

has_tls_agent() { api observing/pods | jq -e '.items[] | select(.spec.containers[0].livenessProbe.httpGet.scheme == "HTTPS") | .status.containerStatuses[0].ready' >/dev/null; }
cart_is() { api 'lab/pods?labelSelector=app=cart' | jq -e "(.items | length) == 2 and all(.items[].status.containerStatuses[0]; $1)" >/dev/null; }
has_history() { curl -sf 'localhost:9090/api/v1/query?query=workload:kubepods_pods:count' | jq -e '.data.result[0]' >/dev/null; }

ask() { # FILE ARGUMENT ...
  echo "$(date +%T) $*" >>"$out/steps"
  local code=0
  KUBECONFIG=$oncall kubectl-kubepods "${@:2}" >"$out/$1" 2>&1 || code=$?
  echo "exit $code" >>"$out/$1"
}

ask_all() { # DIRECTORY
  mkdir "$out/$1"
  ask "$1/deleted" explain gone
  ask "$1/deployment" explain deploy/cart
  ask "$1/top" top -A --once
  ask "$1/incidents" incidents --since 1h
  ask "$1/advise" advise
  KUBECONFIG=$oncall kubectl-kubepods open gone --port 18000 >"$out/$1/open" 2>&1 &
  await test -s "$out/$1/open"
  curl -s "$(grep -o 'http:[^ ]*' "$out/$1/open")" >"$out/$1/page" || true
  kill $! || true
}

ask_as_pod() {
  local script
  script="for path in $(xargs <"$share/paths"); do echo \$path \$(wget -S -O /dev/null http://$agent\$path 2>&1 | grep -m 1 HTTP/); done"
  create lab/pods "{apiVersion: v1, kind: Pod, metadata: {name: tenant},
    spec: {restartPolicy: Never, containers: [{name: main, image: 'lab/box:1', command: [sh, -c, '$script']}]}}" >/dev/null
  await pod_has tenant '.status.phase == "Succeeded"'
  api lab/pods/tenant/log
  api lab/pods/tenant -X DELETE >/dev/null
}

install_agent

# Each container of cart is OOM-killed once, unless it has more memory. The pod prometheus stands for the one on the node.
allocate='dd if=/dev/zero of=/dev/null bs=64M count=1'
kubectl apply --server-side --validate=false --namespace lab -f - <<END
apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: LimitRange, metadata: {name: sizes}, spec: {limits: [{type: Container, max: {memory: 120Mi}}]}}
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: cart}
  spec:
    replicas: 2
    selector: {matchLabels: {app: cart}}
    template:
      metadata: {labels: {app: cart}}
      spec:
        terminationGracePeriodSeconds: 1
        volumes: [{name: tmp, emptyDir: {}}]
        containers:
        - {name: side, image: 'lab/box:1', command: [sleep, '3600']}
        - name: main
          image: lab/box:1
          command: [sh, -c, 'sleep 5; mkdir /tmp/once && $allocate; touch /tmp/ready; sleep 3600']
          readinessProbe: {exec: {command: [test, -e, /tmp/ready]}, timeoutSeconds: 60, periodSeconds: 20}
          resources: {requests: {cpu: 10m}, limits: {memory: 32Mi}}
          volumeMounts: [{name: tmp, mountPath: /tmp}]
- apiVersion: autoscaling/v2
  kind: HorizontalPodAutoscaler
  metadata: {name: cart}
  spec:
    scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: cart}
    minReplicas: 2
    maxReplicas: 2
    metrics: [{type: Resource, resource: {name: memory, target: {type: Utilization, averageUtilization: 80}}}]
- apiVersion: v1
  kind: Pod
  metadata: {name: gone}
  spec:
    restartPolicy: Never
    containers: [{name: main, image: 'lab/box:1', command: [sh, -c, 'sleep 5; $allocate'], resources: {limits: {memory: 32Mi}}}]
- apiVersion: v1
  kind: Pod
  metadata: {name: prometheus, labels: {app: prometheus}}
  spec: {hostNetwork: true, containers: [{name: main, image: 'lab/box:1', command: [sleep, '3600']}]}
- apiVersion: v1
  kind: Service
  metadata: {name: prometheus-operated, labels: {operated-prometheus: "true"}}
  spec: {clusterIP: None, selector: {app: prometheus}, ports: [{name: web, port: 9090}]}
END
agent=$(agent_address)
sed '/^  interval: /d' deploy/rules/kubepods-exporter.rules.yaml >/run/rules.yaml
cat >/run/prometheus.yaml <<END
global: {scrape_interval: 30s, scrape_timeout: 30s, evaluation_interval: 30s}
rule_files: [rules.yaml]
scrape_configs: [{job_name: kubepods-exporter, static_configs: [{targets: ['$agent']}]}]
END
prometheus --config.file=/run/prometheus.yaml --storage.tsdb.path=/run/prometheus >"$out/prometheus.log" 2>&1 &

await pod_has gone '.status.phase == "Failed"'
await cart_is '.ready and .restartCount > 0'
api lab/pods/gone -X DELETE >/dev/null
await has_history
ask_all private
kubectl --namespace lab describe pod --selector app=cart >"$out/describe"
press_in_k9s deployments Y >"$out/k9s-explain"
ask_as_pod >"$out/tenant"
KUBECONFIG=$oncall kubectl __complete kubepods explain deploy/ >"$out/completion"

tls=agent/src/test/resources/tls
upgrade --set web.tls=true,web.kubernetesAuth=true --set-file "web.config.crt=$tls/server.crt,web.config.key=$tls/server.key" \
  --set-string 'web.config.web-config\.yaml=tls_server_config: {cert_file: crt\, key_file: key}'
await has_tls_agent
ask_all protected
oncall=$KUBECONFIG ask forbidden top -A --as system:kube-scheduler

mkdir -p /run/overlay/sizes
KUBECONFIG=$oncall kubectl kubepods advise -o kustomize >/run/overlay/sizes/kustomization.yaml
kubectl --namespace lab get deploy/cart -o json | jq '{apiVersion, kind, metadata: {name: .metadata.name}, spec}' >/run/overlay/cart.json
echo '{namespace: lab, resources: [cart.json], components: [sizes]}' >/run/overlay/kustomization.yaml
kubectl kustomize /run/overlay | kubectl replace --dry-run=server --validate=false -f - -o json | jq -c '[.spec.template.spec.containers[].resources.limits.memory]' >"$out/kustomized"

kubectl --namespace lab patch deploy/cart --patch "$(KUBECONFIG=$oncall kubectl kubepods advise deploy/cart -o patch)"
kubectl --namespace lab rollout status deploy/cart --timeout 5m >"$out/rollout"
await cart_is '.ready and .restartCount == 0'
api 'lab/pods?labelSelector=app=cart' | jq -c '[.items[0].spec.containers[] | [.name, .resources.requests.memory, .resources.limits.memory]]' >"$out/patched"
