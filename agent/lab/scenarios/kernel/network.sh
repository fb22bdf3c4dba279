#!/bin/bash
# network.sh: two pods with networks of their own receive known amounts from a pod on the node's network. Leaves the agent's cadvisor.http and
# metrics.http, and what each network's own files said: NAME.dev and NAME.snmp for the pods throttled (with a sandbox) and database (without), and
# for the node.
set -u
. "$(dirname "$0")/tree.sh"
. "$guest/agent.sh"

root=kubepods.slice besteffort=kubepods.slice/kubepods-besteffort.slice burstable=kubepods.slice/kubepods-burstable.slice
throttled=$burstable/kubepods-burstable-pod11111111_2222_4333_8444_000000000001.slice
idle=$besteffort/kubepods-besteffort-pod11111111_2222_4333_8444_000000000003.slice
database=$root/kubepods-pod11111111_2222_4333_8444_000000000004.slice
sandbox=$(scope "$throttled" a) spinner=$(scope "$throttled" 1) sleeper=$(scope "$idle" 5) store=$(scope "$database" 6)
(cd /sys/fs/cgroup && mkdir -p "$sandbox" "$spinner" "$sleeper" "$store")
inner "$root" "$burstable" "$besteffort" "$throttled" "$idle" "$database"

module=/usr/lib/uml/modules/$(uname -r)/kernel/drivers/net/veth.ko # of Debian's kernel
[[ ! -e $module ]] || insmod "$module"

# Otherwise the interfaces send packets of their own for some seconds.
without_ipv6() { [[ ! -e /proc/sys/net/ipv6 ]] || echo 1 >/proc/sys/net/ipv6/conf/all/disable_ipv6; }
without_arp_probes() { echo 3600 >"/proc/sys/net/ipv4/neigh/$1/delay_first_probe_time"; }
export -f without_ipv6 without_arp_probes
without_ipv6

# network NUMBER PID: connects the network of a process with the node's.
network() {
  busybox ip link add "pod$1" type veth # the other end is veth0
  busybox ip link set veth0 netns "$2"
  busybox ip addr add "10.0.$1.1/24" dev "pod$1"
  without_arp_probes "pod$1"
  busybox ip link set "pod$1" up
  nsenter --net="/proc/$2/ns/net" bash -c '
    without_ipv6
    busybox ip link set lo up
    busybox ip link set veth0 name eth0
    busybox ip addr add "10.0.$1.2/24" dev eth0
    without_arp_probes eth0
    busybox ip link set eth0 up' network "$1"
}

sandbox "$sandbox" --net
throttled_pid=$pid
start "$spinner" nsenter --net="/proc/$pid/ns/net" unshare --pid --fork bash -c 'enter "$@"' first "$spinner" 985 sleep infinity
start "$store" unshare --net --pid --fork bash -c 'enter "$@"' first "$store" -997 sleep infinity
database_pid=$pid
network 1 "$throttled_pid"
network 4 "$database_pid"
serve "$throttled_pid"
serve "$database_pid"
run_in "$sleeper" 1000 bash -c '
  head -c 100000 /dev/zero | busybox nc 10.0.1.2 7000
  head -c 300000 /dev/zero | busybox nc 10.0.4.2 7000
  : >$state/sent
  exec sleep infinity'
await test -e $state/sent

start_agent agent
await is_ready agent
declare -A pids=([throttled]=$throttled_pid [database]=$database_pid [node]=1)
for name in "${!pids[@]}"; do
  cat "/proc/${pids[$name]}/net/dev" >$name.dev
  cat "/proc/${pids[$name]}/net/snmp" >$name.snmp
done
expire_readings
get agent /metrics >metrics.http
get agent /metrics/cadvisor >cadvisor.http
exit 0
