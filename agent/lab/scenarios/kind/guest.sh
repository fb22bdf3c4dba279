#!/bin/bash
# guest.sh SHARE JAVA_HOME: runs the agent of SHARE on a node like kind's, in the namespaces that a pod has at level full. Leaves in SHARE/out:
#
#   metrics       the agent's metrics while both containers of pod.yaml run
#   oom, kernel   the agent's incidents and the kernel's log after the OOM kill
#   quota, quota-metrics   the server's report and the metrics, while the node's container has a CPU quota
#   limit         the grower's report, after it has filled the memory limit of the node's container
set -eu
share=$1 out=$1/out
cd "$share"
. ../../scenarios/cluster/api.sh
. ./node.sh

cp pod.yaml server.yaml grower.yaml /etc/kubernetes/manifests/
ln -s /host/etc/java-* /etc/ # Debian's JDK has its configuration there
is_running() { curl -sf localhost:10255/pods >pods.json && jq -e '[.items[]?.status.containerStatuses[]?.state.running // empty] | length == 4' pods.json; }
await is_running >/dev/null
in_node systemd-run --quiet --property "StandardOutput=append:$out/agent.log" \
  "$2/bin/java" -XX:TieredStopAtLevel=1 -jar "$share/kubepods-exporter.jar" --pods.file="$share/pods.json"

save() { curl -sf "localhost:$1" >"$out/$2" && grep -q "$3" "$out/$2"; } # PORT/PATH FILE PATTERN
await save 10990/metrics metrics '^kubepods_container_oom_score_adj{container="calm"'
sleep 1.1 # drift needs two scrapes, and files are read at most once a second
await save 10990/metrics metrics '^kubepods_container_drift'

touch /var/tmp/eat
await save 10990/api/v1/oom oom '"cause"'
dmesg | grep oom-kill: >"$out/kernel"

# As docker update --cpus does.
scope=$(echo /sys/fs/cgroup/system.slice/docker-*.scope)
echo '40000 100000' >"$scope/cpu.max"
touch /var/tmp/spin
await save '10990/api/v1/explain?pod=lab/server-node-lab' quota 'stopped for [3-9][0-9]'
await save 10990/metrics quota-metrics ^kubepods_node_info
rm /var/tmp/spin
echo max >"$scope/cpu.max"

# As docker update --memory does. The kubelet still reports the machine's memory.
held=$(awk '$1 ~ /^(anon|shmem|kernel)$/ { sum += $2 } END { print sum }' "$scope/memory.stat")
echo $((held + (200 << 20))) >"$scope/memory.max"
touch /var/tmp/grow
until save '10990/api/v1/explain?pod=lab/grower-node-lab' limit '"node_oom_killed"'; do sleep 5; done
