# shellcheck shell=bash
# Moves containerd and the kubelet into a container with its own systemd, as kind does (pkg/cluster/internal/providers/docker/provision.go,
# images/base). It has its own namespaces for cgroups, pids and mounts, but shares the kernel log, whose paths and pids are therefore not the node's.
# `in_node COMMAND` then runs a command there.
systemctl stop kubelet containerd kubepods.slice
sed -i '/Reserved:/d; /^evictionHard:/d' /etc/kubernetes/kubelet.yaml
printf 'cgroupRoot: /kubelet\nevictionHard: {nodefs.available: 0%%}\n' >>/etc/kubernetes/kubelet.yaml
echo Slice=kubelet.slice >>/etc/systemd/system/kubelet.service

cp -a /run/cpuinfo /run/*.env /var/tmp/ 2>/dev/null || true
# Without unshare --fork: its parent would stay in the container's cgroup, which then could not enable controllers for its children.
init=$(systemd-run --quiet --scope --unit "docker-$(printf 'c0de%.0s' {1..16})" --property Delegate=yes --expand-environment=no \
  unshare --cgroup --pid --mount bash -ec '{
    mount -t proc proc /proc
    mount --bind /var/tmp/cpuinfo /proc/cpuinfo
    umount --lazy /sys/fs/cgroup
    mount -t cgroup2 cgroup2 /sys/fs/cgroup
    mount -t tmpfs tmpfs /run
    mount --make-rshared /
    [[ ! -e /var/tmp/kubelet.env ]] || cp /var/tmp/kubelet.env /run/
    container=docker exec /sbin/init --unit=containerd.service
  } >&2 & echo $!')

in_node() { nsenter --target "$init" --cgroup --pid --mount "$@"; }
has_systemd() { [[ $(</proc/"$init"/comm) == systemd ]] && in_node systemctl start containerd; }
await has_systemd 2>/dev/null
in_node systemctl start kubelet.slice
in_node systemctl start kubelet
