# shellcheck shell=bash
# Installs QEMU and a kernel for it.
. "$(dirname "${BASH_SOURCE[0]}")/../tools/packages.sh"

kernel=/var/cache/kubepods-lab

# Unpacks Debian's Linux 6.12 and some of its modules into $kernel, without installing it.
fetch_kernel() { # TEMPORARY_DIRECTORY
  local work=$1 package module
  install_packages busybox-static qemu-system-x86 xz-utils
  [[ ! -e $kernel/vmlinuz ]] || return 0
  apt-get update -qq >"$work/apt.log" 2>&1 || { cat "$work/apt.log" >&2; exit 1; }
  package=$(apt-cache depends linux-image-6.12-amd64 | sed -n 's/.*Depends: //p' | head -n 1)
  (cd "$work" && apt-get download -qq "$package" 2>/dev/null && dpkg-deb -x "$package"_*.deb package)
  mkdir -p "$kernel"
  for module in netfs 9pnet 9pnet_virtio 9p overlay; do find "$work/package" -name "$module.ko.xz" -exec xz -dc {} \; >"$kernel/$module.ko"; done
  mv "$work"/package/boot/vmlinuz-* "$kernel/vmlinuz"
  rm -r "$work/package"
}
