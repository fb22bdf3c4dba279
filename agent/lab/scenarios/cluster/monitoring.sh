# shellcheck shell=bash
# Functions for scripts that install the chart as the README says, and watch it with Prometheus.

run_pod() { # NAME RESTART_POLICY LIMITS SCRIPT [CONTAINER]
  await create lab/pods "{apiVersion: v1, kind: Pod, metadata: {name: $1, annotations: {note: café}},
    spec: {restartPolicy: $2, volumes: [{name: tmp, emptyDir: {}}], containers: [
    {name: ${5:-main}, image: 'lab/box:1', command: [sh, -c, '$4'], resources: {limits: {$3}}, volumeMounts: [{name: tmp, mountPath: /tmp}]}]}}" >/dev/null
}
allocate='dd if=/dev/zero of=/dev/null bs=64M count=1'

has_new_agent() {
  local found
  found=$(api 'kubepods-exporter/pods?labelSelector=app.kubernetes.io/name=kubepods-exporter' |
    jq -re '.items[].status | select(.containerStatuses[0].ready) | .podIP') && [[ $found != "${agent:-}" ]] && agent=$found
}
has_no_agent() { api kubepods-exporter/pods | jq -e '.items == []' >/dev/null; }
upgrade() { helm upgrade kubepods-exporter deploy/chart --namespace kubepods-exporter --reuse-values "$@" >/dev/null; }

# Adds the Operator's kinds, and a Prometheus that selects objects as that of kube-prometheus-stack does. Its release is called stack.
add_stack() {
  await kubectl apply --server-side --validate=false -f agent/lab/scenarios/cluster/objects.yaml
  await create ../../../apis/monitoring.coreos.com/v1/namespaces/lab/prometheuses '{apiVersion: monitoring.coreos.com/v1, kind: Prometheus,
    metadata: {name: stack}, spec: {podMonitorNamespaceSelector: {}, ruleNamespaceSelector: {},
      podMonitorSelector: {matchLabels: {release: stack}}, ruleSelector: {matchLabels: {release: stack}}}}' >/dev/null
}

selected() { api "../../../apis/monitoring.coreos.com/v1/$1?labelSelector=release=stack" | jq -e '.items[0].spec'; }

# What the Operator makes of the PodMonitor.
scrape_config() {
  selected podmonitors | jq '.selector.matchLabels as $labels | .podMetricsEndpoints[0] | {
    job_name: "podMonitor", honor_labels: .honorLabels, metrics_path: .path, scheme, scrape_interval: .interval,
    kubernetes_sd_configs: [{role: "pod", namespaces: {names: ["kubepods-exporter"]}}],
    relabel_configs: [
      ($labels | to_entries[] | {action: "keep", source_labels: ["__meta_kubernetes_pod_label_" + (.key | gsub("\\W"; "_"))], regex: .value}),
      {action: "keep", source_labels: ["__meta_kubernetes_pod_container_port_name"], regex: .port},
      ({namespace: "namespace", pod: "pod_name", container: "pod_container_name"} | to_entries[]
        | {source_labels: ["__meta_kubernetes_" + .value], target_label: .key}),
      (.relabelings[] | with_entries(.key |= sub("Label"; "_label")))]}'
}

# Writes the installed alerts for Prometheus, without their waiting times.
write_rules() { selected prometheusrules | jq '.groups |= map(select(.name | contains("workloads")) | del(.rules[].for))' >/run/workloads.rules.yaml; }

# It finds the agent as it would from a pod.
# shellcheck disable=SC2120 # the argument is optional
start_prometheus() { # [ANOTHER_SCRAPE_JOB]
  local account=/var/run/secrets/kubernetes.io/serviceaccount
  mkdir -p $account
  cp /etc/kubernetes/pki/ca.crt $account/
  token lab prometheus >$account/token
  configure "scrape_configs: [$(scrape_config | jq -c .), ${1-}]"
  KUBERNETES_SERVICE_HOST=10.96.0.1 KUBERNETES_SERVICE_PORT=443 \
    prometheus --config.file=/run/prometheus.yaml --storage.tsdb.path=/run/prometheus >"$out/prometheus.log" 2>&1 &
}
configure() { printf 'global: {evaluation_interval: 5s}\nrule_files: ["*.rules.yaml"]\n%s\n' "$1" >/run/prometheus.yaml; }
query() { curl -sf localhost:9090/api/v1/query --data-urlencode "query=$1"; }
has_series() { query "$1" | jq -e '.data.result[0]' >/dev/null; }
