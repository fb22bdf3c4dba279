#!/bin/bash
# services.sh: runs Tomcat, a Node.js server and Prometheus with 2Gi, and then three times with the memory that the agent has recommended. Like the
# plugin, it lowers a limit by at most half. Each run does the same work. Leaves runs.tsv, whose columns KernelLabServicesLiveTest names.
set -u
. "$(dirname "$0")/tree.sh"
. "$guest/agent.sh"
fetch() { curl -fsS --noproxy '*' -m 120 "$1" >/dev/null; }

# Each service has: its variable in the pod's spec, its command, an address that makes it work, and the milliseconds of collections in its log.
export CATALINA_BASE=/run/tomcat
tomcat10-instance-create $CATALINA_BASE >/dev/null </dev/null
mkdir $CATALINA_BASE/webapps/ROOT
echo '<% StringBuilder all = new StringBuilder(); for (int i = 0; i < 20000; i++) all.append("item" + i); %><%= all.length() %>' \
  >$CATALINA_BASE/webapps/ROOT/index.jsp
echo 'const kept = []; let next = 0;
require("http").createServer((_, response) => {
  kept[next++ % 50] = Array.from({length: 5000}, (_, i) => ({i}));
  response.end(JSON.stringify(kept[0]).length + "");
}).listen(3000, "127.0.0.1")' >/run/server.js
echo 'scrape_configs: []' >/run/prometheus.yml

declare -A variable=([tomcat]='CATALINA_OPTS=-Xmx256m -XX:TieredStopAtLevel=1 -Xlog:gc' [node]=NODE_OPTIONS=--max-old-space-size=256)
declare -A command=([tomcat]='/usr/share/tomcat10/bin/catalina.sh run' [node]='node --trace-gc /run/server.js'
  [prometheus]='env GODEBUG=gctrace=1 prometheus --config.file=/run/prometheus.yml --storage.tsdb.path=/run/tsdb --web.listen-address=127.0.0.1:9090')
declare -A address=([tomcat]=127.0.0.1:8080/ [node]=127.0.0.1:3000/ [prometheus]=127.0.0.1:9090/metrics)
declare -A collections=([tomcat]='s/.*Pause.* \([0-9.]*\)ms$/\1/p' [node]='s/.* MB, \([0-9.]*\) \/.*/\1/p'
  [prometheus]='s/^gc .*: \([0-9.+]*\) ms clock.*/\1/p')
declare -A request=([tomcat]=2048 [node]=2048 [prometheus]=2048) limit=([tomcat]=2048 [node]=2048 [prometheus]=2048) container=()
services=(tomcat node prometheus)

number=0
launch() { # SERVICE
  local uid id pod env
  printf -v uid '11111111-2222-4333-8444-%012d' $((++number))
  printf -v id '%064d' $number
  pod=$slice/kubepods-burstable-pod${uid//-/_}.slice container[$1]=$pod/cri-containerd-$id.scope
  if [[ $1 == prometheus ]]; then
    variable[$1]=GOMEMLIMIT=${limit[$1]}MiB env='name: GOMEMLIMIT, valueFrom: {resourceFieldRef: {resource: limits.memory}}'
  else
    env="name: ${variable[$1]%%=*}, value: '${variable[$1]#*=}'"
  fi
  echo "---
{apiVersion: v1, kind: Pod, metadata: {namespace: lab, name: $1-$number, uid: $uid},
 spec: {containers: [{name: $1, env: [{$env}], resources: {requests: {memory: ${request[$1]}Mi}, limits: {cpu: 1, memory: ${limit[$1]}Mi}}}]},
 status: {containerStatuses: [{name: $1, containerID: 'containerd://$id'}]}}" >>$state/next
  mkdir "/sys/fs/cgroup/$pod"
  inner "$pod"
  mkdir "/sys/fs/cgroup/${container[$1]}"
  put "${container[$1]}" memory.max="${limit[$1]}M" memory.oom.group=1 cpu.max='100000 100000'
  # shellcheck disable=SC2086
  run_shared "${container[$1]}" 900 env "${variable[$1]}" ${command[$1]} >"$1-$round.log" 2>&1
}

need() { # SERVICE FAMILY: in MiB; nothing if it is withheld
  awk -v series="kubepods_container_$2{container=\"$1\"" 'index($0, series) == 1 { printf "%.0f", $NF / 1048576 }' metrics.http
}
is_advised() { get agent /metrics >metrics.http && grep -qE "(memory_recommended_request_bytes|recommendation_withheld)\{container=\"$1\"" metrics.http; }

slice=kubepods.slice/kubepods-burstable.slice
mkdir -p /sys/fs/cgroup/$slice
inner kubepods.slice $slice
pods_file=$state/pods.yaml
echo '{"kind": "List", "items": []}' >$pods_file
JAVA_TOOL_OPTIONS=-Dkubepods.advice.seconds=40 start_agent agent
await is_ready agent

for round in 0 1 2 3; do
  declare -A failures=()
  for service in "${services[@]}"; do launch "$service"; done
  mv $state/next $pods_file
  for service in "${services[@]}"; do await fetch "${address[$service]}" 2>/dev/null; done
  for _ in 1 2 3 4 5; do
    for service in "${services[@]}"; do fetch "${address[$service]}?[1-60]" || failures[$service]+=x; done
    get agent /metrics >metrics.http
  done
  for service in "${services[@]}"; do until is_advised "$service"; do sleep 2; done; done
  for service in "${services[@]}"; do
    read -r count millis < <(sed -n "${collections[$service]}" "$service-$round.log" | awk -F + '{ sum += $1 + $2 + $3 } END { printf "%d %d\n", NR, sum }')
    kills=$(awk '$1 == "oom_kill" { print $2 }' "/sys/fs/cgroup/${container[$service]}/memory.events")
    failed=${failures[$service]-}
    echo "$service ${request[$service]} ${limit[$service]} $((kills + ${#failed})) $count $millis" | tr ' ' '\t' >>runs.tsv
    needed_request=$(need "$service" memory_recommended_request_bytes) needed_limit=$(need "$service" memory_recommended_limit_bytes)
    request[$service]=${needed_request:-${request[$service]}} needed_limit=${needed_limit:-${limit[$service]}}
    limit[$service]=$((needed_limit > limit[$service] / 2 ? needed_limit : limit[$service] / 2))
    put "${container[$service]}" cgroup.kill=1
    await rmdir "/sys/fs/cgroup/${container[$service]}" "/sys/fs/cgroup/${container[$service]%/*}" 2>/dev/null
  done
  rm -rf /run/tsdb $CATALINA_BASE/work/*
done
stop_agents
exit 0
