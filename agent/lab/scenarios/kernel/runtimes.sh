#!/bin/bash
# runtimes.sh: real JVMs, Node.js and Go programs with wrong settings, and healthy twins. Its test builds the programs. Leaves the agent's
# report on each pod in NAME.http, and everything else that it has written in all.txt.
set -u
. "$(dirname "$0")/tree.sh"
. "$guest/agent.sh"
programs=$PWD/../../runtime-programs
slice=kubepods.slice/kubepods-burstable.slice
mkdir -p /sys/fs/cgroup/$slice
inner kubepods.slice $slice

# Only the spec shows Go's variables, and only the command line the JVM's options.
declare -A containers=() limits=() quotas=() variables=()
pods_file=$state/pods.yaml
pod() { # NAME MEMORY_IN_MIB MILLICORES [VARIABLE]
  local uid id variable=${4:-A=b}
  printf -v uid '11111111-2222-4333-8444-%012d' ${#containers[@]}
  printf -v id '%064d' ${#containers[@]}
  containers[$1]=$slice/kubepods-burstable-pod${uid//-/_}.slice/cri-containerd-$id.scope limits[$1]=$2 quotas[$1]=$3 variables[$1]=$variable
  echo "---
{apiVersion: v1, kind: Pod, metadata: {namespace: lab, name: $1, uid: $uid},
 spec: {containers: [{name: main, args: [--password=hunter2], resources: {requests: {cpu: 1m, memory: $2Mi}, limits: {cpu: $3m, memory: $2Mi}},
   env: [{name: ${variable%=*}, value: '${variable#*=}'}, {name: JAVA_OPTS, value: -Dpassword=hunter2}]}]},
 status: {containerStatuses: [{name: main, containerID: 'containerd://$id'}]}}" >>$pods_file
}
pod above-limit 100 1000
pod direct-buffers 100 1000
pod nine-tenths 512 1000
pod three-quarters 512 1000
pod small-heap 2048 1000
pod full-heap 256 1000
pod roomy-heap 256 1000
pod jib 1024 1000
pod launcher 1024 1000
pod launcher-fits 1024 1000
pod node-24 1024 1000
pod by-node 300 1000
pod default-heap 512 1000
pod full-heap-8 256 1000
pod go-64 256 50 GOMAXPROCS=64
pod go-2 256 50 GOMAXPROCS=2

launch() { # NAME COMMAND ...
  local container=${containers[$1]}
  mkdir "/sys/fs/cgroup/${container%/*}"
  inner "${container%/*}"
  mkdir "/sys/fs/cgroup/$container"
  put "${container%/*}" memory.max="${limits[$1]}M" cpu.weight=1 cpu.max="${quotas[$1]}00 100000"
  put "$container" memory.max="${limits[$1]}M" memory.oom.group=1 cpu.weight=1 cpu.max="${quotas[$1]}00 100000"
  run_shared "$container" 984 env "${variables[$1]}" "${@:2}"
}
jvm() { # NAME OPTIONS ARGUMENT ...
  # shellcheck disable=SC2086
  launch "$1" "$programs/java${version-25}/java" -XX:TieredStopAtLevel=1 -Dpassword=hunter2 $2 -cp "$programs" HeapUser "${@:3}"
}

has() { get agent "/api/v1/explain?pod=$1" >"$1.http" && grep -q "$2" "$1.http"; }
is_checked() { ! has "$1" 'garbage collector ('; }
is_full() { has "$1" 'its heap is full'; } # a slow guest gets heap_full earlier, with another title, while the program loads its data
report() { until "$@"; do sleep 2; done; }
end() {
  local name
  for name; do put "${containers[$name]}" cgroup.kill=1; done
  for name; do await rmdir "/sys/fs/cgroup/${containers[$name]}" 2>/dev/null; done
}

# A minute of the agent takes 6 s.
agent_flags=(--state.file=state.json)
JAVA_TOOL_OPTIONS=-Dkubepods.advice.seconds=60 start_agent agent
await is_ready agent

request() (exec 2>/dev/null </dev/tcp/127.0.0.1/8080 && cat)
serve() { # NAME MEMORY_IN_MIB OPTION
  pod "$1" "$2" 1000
  launch "$1" "$programs/java25/java" -XX:TieredStopAtLevel=1 "$3" -cp "$programs" HeapServer
  await request
  await_ticks agent 3
  for _ in {1..100}; do request; done >"$1.answers"
  end "$1"
}
label() { sed -n "s/.*[{,]$1=\"\([^\"]*\)\".*/\1/p" alert.txt; }
has_alert() { get agent /metrics | grep '^kubepods_alert_recommended_bytes{.*pod="whole-limit"' >alert.txt; }

# The second server has the values of the first one's alert.
serve whole-limit 256 -XX:MaxRAMPercentage=100
report has_alert
serve obeyed "$(awk '{ print $NF / 2^20 }' alert.txt)" "$(label also_option)"

jvm nine-tenths -XX:MaxRAMPercentage=90 idle
jvm three-quarters -XX:MaxRAMPercentage=75 idle -Xmx2g
jvm small-heap -Xmx128m idle
jvm above-limit -Xmx2g heap
jvm direct-buffers '-Xmx32m -XX:MaxDirectMemorySize=1g' direct
version=8 jvm by-node -XX:MaxRAMPercentage=50.0 heap
report has by-node heap_too_large
report has above-limit heap_too_large
await_ticks agent 10 # it has read the other command line too
touch leak
await killed "${containers[above-limit]}"
await killed "${containers[direct-buffers]}"
await killed "${containers[by-node]}"
end above-limit direct-buffers by-node
report has by-node oom_killed
report has above-limit oom_killed
report has direct-buffers oom_killed

echo "$programs" >classpath
launch jib "$programs/java17/java" -Xmx4g -cp @classpath HeapUser idle
jvm launcher-fits -Xmx64m launch "$programs/java25/java" -Xmx512m -cp "$programs" HeapUser idle
jvm launcher -Xmx64m launch "$programs/java25/java" -Xmx2g -cp "$programs" HeapUser idle
launch node-24 "$programs/node" --max-old-space-size=4096 -e 'setInterval(() => {}, 1000)'
for name in jib launcher node-24; do report has $name heap_too_large; done
report has launcher-fits problems

jvm default-heap -XX:+UseSerialGC churn 100
version=8 jvm full-heap-8 '-XX:+UseParallelGC -XX:-UseGCOverheadLimit -Xms32m -Xmx32m' churn 22
report is_full default-heap
report is_full full-heap-8
end default-heap full-heap-8

jvm full-heap '-XX:+UseSerialGC -Xms32m -Xmx32m' churn 24
jvm roomy-heap '-XX:+UseSerialGC -Xms160m -Xmx160m' churn 24
launch go-64 "$programs/spin"
launch go-2 "$programs/spin"
report is_full full-heap
await_ticks agent 20
report is_checked roomy-heap
report has go-64 '"throttled"'
report has go-2 '"throttled"'
end full-heap roomy-heap go-64 go-2

report has small-heap '"setting":"limits.memory"'
report has nine-tenths heap_too_large
report has three-quarters '"setting":"limits.memory"'
for path in /metrics / /api/v1/{node,oom,terminations,advice}; do get agent $path; done >all.txt
stop_agents
cat agent.out agent.err state.json ./*.http >>all.txt
exit 0
