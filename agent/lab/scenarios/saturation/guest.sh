#!/bin/bash
# guest.sh SHARE JAVA_HOME: overloads a Node.js server under a CPU limit of 1. The node has one CPU, which an API server would share with it.
# So the server is a static pod, and the agent reads the pods from a file. DelayLiveTest reads SHARE/out:
#
#   half/ overload/   after five minutes of each load: the client's seconds, and Prometheus' answers for the README's query, the ratio and the delay
#   alerts.json       the alerts that fire in the end
#   explain           what the agent then says of the pod
set -eu
share=$1 java_home=$2 out=$1/out
cd "$share/../../../.." # the repository
. agent/lab/scenarios/cluster/api.sh
. agent/lab/scenarios/cluster/monitoring.sh
node=$(chroot /host sh -c 'command -v node') port=8083

cat >/etc/kubernetes/manifests/quotes.yaml <<END
apiVersion: v1
kind: Pod
metadata: {name: quotes, namespace: web}
spec:
  hostNetwork: true
  volumes: [{name: host, hostPath: {path: /host}}]
  containers:
  - name: main
    image: lab/box:1
    command: [chroot, /host, '$node', '${PWD#/host}/agent/lab/latency/server.js']
    env: [{name: PORT, value: '$port'}]
    ports: [{containerPort: $port}]
    resources: {requests: {cpu: 500m}, limits: {cpu: 1}}
    volumeMounts: [{name: host, mountPath: /host}]
END
await curl -sf "localhost:$port/1"
has_ready_pod() { curl -sf localhost:10255/pods >/run/pods.json && jq -e '.items[0].status.containerStatuses[0].ready' /run/pods.json >/dev/null; }
await has_ready_pod

# The kubelet and the runtime get only the CPU time that is left. The agent, Prometheus and the client must not starve, so they leave that slice.
mkdir /sys/fs/cgroup/lab
echo $$ >/sys/fs/cgroup/lab/cgroup.procs
echo 1 >/sys/fs/cgroup/system.slice/cpu.idle

ln -s /host/etc/java-* /etc/ # Debian's JDK has its configuration there
"$java_home/bin/java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -jar "${share%/lab/*}/target/kubepods-exporter.jar" \
  --pods.file=/run/pods.json --metrics.profile=lean >"$out/agent.log" 2>&1 &
await curl -sf -o /dev/null localhost:10990/metrics
cp deploy/rules/workloads.rules.yaml /run/
cat >/run/prometheus.yaml <<END
{rule_files: [workloads.rules.yaml], scrape_configs: [{job_name: agent, honor_labels: true, scrape_interval: 30s, static_configs: [{targets: ['localhost:10990']}]}]}
END
prometheus --config.file=/run/prometheus.yaml --storage.tsdb.path=/run/prometheus >"$out/prometheus.log" 2>&1 &
await has_series kubepods_agent_build_info
echo 2 >/sys/fs/cgroup/lab/cpu.weight # about 6 % of the busy CPU, so that they are no noisy neighbours

# Each look at the clock or at Prometheus takes CPU time from the server, so this script sleeps.
apply_load() { # NAME SHARE_OF_A_CORE
  mkdir "$out/$1"
  chroot /host "$node" "${share#/host}/client.js" $port "$2" >"$out/$1/seconds" &
  client=$!
  sleep 340 # the query's range, and a scrape
  query "$(<"$share/query")" >"$out/$1/rate.json"
  query kubepods_container_cpu_throttle_ratio >"$out/$1/ratio.json"
  query kubepods_container_cpu_throttle_delay_seconds >"$out/$1/delay.json"
}
has_alert() { sleep 30 && has_series 'ALERTS{alertstate="firing"}'; }

apply_load half 0.65
kill $client
apply_load overload 1.3
await has_alert
curl -sf localhost:9090/api/v1/alerts >"$out/alerts.json"
curl -sf "localhost:10990/api/v1/explain?pod=web/$(jq -r '.items[0].metadata.name' /run/pods.json)" >"$out/explain"
