#!/bin/bash
# no-memory.sh: runs the agent beside one container, on a kernel whose memory controller is off. Leaves its scrape, its report and its log.
set -u
. "$(dirname "$0")/tree.sh"
. "$guest/agent.sh"
pod=kubepods.slice/kubepods-pod11111111_2222_4333_8444_000000000004.slice
scope=$(scope $pod 6)
mkdir -p "/sys/fs/cgroup/$scope"
inner kubepods.slice $pod
run_in "$scope" -997 sleep infinity

start_agent agent
await is_ready agent
await_ticks agent 4 # so that a message that is repeated would be seen
get agent /metrics >metrics.http
get agent '/api/v1/explain?pod=data/database' >explain.http
exit 0
