#!/bin/bash
# guest.sh SHARE JAVA_HOME: prepares the cluster that the exam and the tests of terminations and of the plugin share. Whenever SHARE/next has a NAME, it
# runs NAME/guest.sh and removes that file. The script inherits these functions and variables, with $share and $out in target/NAME-lab.
set -eua
share=$1 out=$1/out
cd "$share/../../../.." # the repository
. agent/lab/scenarios/cluster/api.sh

upgrade() { helm upgrade --install agents deploy/chart --namespace observing --create-namespace --reuse-values "$@" >/dev/null; }
agent_address() { api observing/pods | jq -re '.items[] | select(.status.containerStatuses[0].ready and .metadata.deletionTimestamp == null) | .status.podIP + ":10990"'; }

install_agent() {
  if mkdir /run/installed 2>/dev/null; then
    upgrade --set nameOverride=node-agent,plugin.prometheus=lab/prometheus-operated:9090 \
      --set-json 'plugin.subjects=[{"kind": "ServiceAccount", "name": "oncall", "namespace": "lab"}]' --set kubelet.stats=true,kubeEvents=true,plugin.logs=true
  fi
  await agent_address >/dev/null
}

# Sets the memory of all pods together. The kubelet evicts at 100 MiB less.
give_pods() { # MIB
  local reserved
  reserved=$(awk -v pods="$1" '/MemTotal/ {print $2 - (pods + 200) * 1024}' /proc/meminfo)
  sed -i "s/^systemReserved.*/systemReserved: {cpu: 100m, memory: ${reserved}Ki}/" /etc/kubernetes/kubelet.yaml
  systemctl restart kubelet
  await node_offers $(($1 - 100))
}
node_offers() { api ../../../api/v1/nodes/node-lab | jq -e ".status.allocatable.memory | . == \"$1Mi\" or . == \"$(($1 * 1024))Ki\"" >/dev/null; }

# crun, which needs dbus, starts much faster than runc. If containerd's time limits expire, it reports the end of a container minutes late.
sed -i "/^SystemdCgroup/a BinaryName = '/usr/bin/crun'" /etc/containerd/config.toml
{
  echo '[timeouts]'
  printf "'io.containerd.timeout.%s' = '1m'\n" task.state shim.cleanup shim.load shim.shutdown
} >>/etc/containerd/config.toml
# The kubelet notices full volumes and the end of a shortage sooner than by default.
printf 'evictionPressureTransitionPeriod: 1s\nvolumeStatsAggPeriod: 30s\n' >>/etc/kubernetes/kubelet.yaml
systemctl restart dbus containerd
give_pods 1000
# The pods get half of the CPU: with less, healthy ones really wait for it; with more, the agent's start makes the API server miss its time limits.
systemctl set-property --runtime system.slice CPUWeight=30
systemctl set-property --runtime containerd.service CPUWeight=200
await create ../../../apis/scheduling.k8s.io/v1/priorityclasses \
  '{kind: PriorityClass, apiVersion: scheduling.k8s.io/v1, metadata: {name: high}, value: 1000}' >/dev/null
await create '' '{apiVersion: v1, kind: Namespace, metadata: {name: lab}}' >/dev/null
await create lab/serviceaccounts '{apiVersion: v1, kind: ServiceAccount, metadata: {name: oncall}}' >/dev/null
install_plugin "$2"

while sleep 1; do
  if [[ -e $1/next ]]; then
    name=$(<"$1/next") status=0
    share=$1/../$name-lab
    out=$share/out
    bash "agent/lab/scenarios/$name/guest.sh" >"$out/console" 2>&1 || status=$?
    echo $status >"$out/status"
    rm "$1/next"
  fi
done
