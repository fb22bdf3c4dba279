# shellcheck shell=bash
# Sourced by guest.sh before there is a pod. Makes the node differ from the first as far as the lab allows: the cgroupfs driver, crun, swap in
# use, the cgroup root /kubepods, a kubelet in a service with another name, and a loop device.
systemctl stop kubelet kubepods.slice

sed -i "s|SystemdCgroup = true|BinaryName = '/usr/bin/crun'|" /etc/containerd/config.toml
systemctl restart containerd

fallocate -l 256M /swap && chmod 600 /swap && mkswap -q /swap && swapon /swap || exit

units=/etc/systemd/system
mv $units/kubelet.service $units/worker.service
sed -i /OOMScoreAdjust/d $units/worker.service
echo Delegate=yes >>$units/worker.service
ln -s worker.service $units/kubelet.service
systemctl daemon-reload

mkdir /sys/fs/cgroup/kubepods
kubepods=/sys/fs/cgroup/kubepods/kubepods
sed -i 's/^cgroupDriver:.*/cgroupDriver: cgroupfs/' /etc/kubernetes/kubelet.yaml
cat >>/etc/kubernetes/kubelet.yaml <<END
cgroupRoot: /kubepods
memorySwap: {swapBehavior: LimitedSwap}
END

# The container lab/several/api writes 1 MiB to a loop device, and its memory is swapped out.
before_comparison() {
  local id loop cgroup
  await kubectl -n lab get pod several -o jsonpath='{.status.containerStatuses[?(@.name=="api")].containerID}' >/run/id
  id=$(</run/id)
  cgroup=$(find $kubepods -name "${id#*//}")
  truncate -s 1M /volume
  loop=$(losetup --find --show /volume)
  (echo $BASHPID >"$cgroup/cgroup.procs" && exec dd if=/dev/zero bs=1M count=1 oflag=direct status=none) >"$loop"
  sync
  echo '1G swappiness=200' 2>/dev/null >"$cgroup/memory.reclaim" # fails, because there is less
}
