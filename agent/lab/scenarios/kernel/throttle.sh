#!/bin/bash
# throttle.sh: runs an agent and five pods with quotas. Leaves spin, what a process measured itself; scrapes calm.http, first.http and second.http;
# pod.before and pod.after, the cpu.stat of pod 5 before and after second.http; and spinner.after, that of pod 2's container.
#
#   pod 1  equal     one container with its pod's quota of 20 ms; one thread spins for 10 s, then sleeps
#   pod 2  spinner   50m, always busy
#   pod 3  bursty    20 ms; runs a little in every period, and needs 0.4 s once, between calm.http and first.http
#   pod 4  idle      a quota, and no work
#   pod 5  shared    two busy containers without a quota, in a pod of 100m
set -u
. "$(dirname "$0")/tree.sh"
. "$guest/agent.sh"

root=kubepods.slice burstable=kubepods.slice/kubepods-burstable.slice
pod() { printf '%s/kubepods-burstable-pod11111111_2222_4333_8444_%012d.slice' "$burstable" "$((300 + $1))"; }
equal=$(scope "$(pod 1)" 1) spinner=$(scope "$(pod 2)" 2) bursty=$(scope "$(pod 3)" 3) idle=$(scope "$(pod 4)" 4)
left=$(scope "$(pod 5)" 5) right=$(scope "$(pod 5)" 6)
(cd /sys/fs/cgroup && mkdir -p "$equal" "$spinner" "$bursty" "$idle" "$left" "$right")
inner "$root" "$burstable" "$(pod 1)" "$(pod 2)" "$(pod 3)" "$(pod 4)" "$(pod 5)"

# The measured containers must wait for their quota, not for other programs on the one CPU, above all the agent.
put "$root" cpu.weight=10000
put "$burstable" cpu.weight=10000
put "$(pod 1)" cpu.weight=10000
put "$(pod 3)" cpu.weight=10000

# The agent must see pod 1 before it is throttled. It would leave out an empty pod that the API does not know, until its next search.
run_in "$equal" 985 perl "$guest/throttle.pl" spin $state/spin
await test -e $state/spin.ready
start_agent agent
await is_ready agent

put "$(pod 1)" cpu.max="20000 100000"
put "$equal" cpu.max="20000 100000"
get agent /metrics >/dev/null # reads the quotas
touch $state/spin.go
await test -e $state/spin
cp $state/spin .

run_in "$idle" 985 sleep infinity
put "$idle" cpu.max="50000 100000"
run_in "$bursty" 985 perl "$guest/throttle.pl" burst $state/burst
await test -e $state/burst.ready
run_in "$spinner" 985 bash -c 'while :; do :; done'
run_in "$left" 985 bash -c 'while :; do :; done'
run_in "$right" 985 bash -c 'while :; do :; done'
put "$bursty" cpu.max="20000 100000"
put "$spinner" cpu.max="5000 100000"
put "$(pod 5)" cpu.max="10000 100000"
touch $state/burst.go

await_ticks agent 15
get agent /metrics >calm.http
touch $state/burst.burst
await test -e $state/burst
await_ticks agent 2
get agent /metrics >first.http
sleep 7 # The second client comes between two scrapes of the first one.
cp "/sys/fs/cgroup/$(pod 5)/cpu.stat" pod.before
get agent /metrics >second.http
cp "/sys/fs/cgroup/$(pod 5)/cpu.stat" pod.after
cp "/sys/fs/cgroup/$spinner/cpu.stat" spinner.after
exit 0
