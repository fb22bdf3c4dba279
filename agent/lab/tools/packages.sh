# shellcheck shell=bash
# install_packages PACKAGE ...: installs those of Debian's packages that are missing. Prints nothing unless it fails.
install_packages() {
  local package log missing=()
  for package; do
    [[ $(dpkg-query -W -f '${db:Status-Status}' "$package" 2>/dev/null) == installed ]] || missing+=("$package")
  done
  ((${#missing[@]})) || return 0
  # Tests start at the same time, and apt-get update does not wait for its lock.
  log=$(DEBIAN_FRONTEND=noninteractive flock /var/lock/kubepods-apt sh -c \
    'apt-get update -qq && apt-get -o DPkg::Lock::Timeout=-1 install -y -qq --no-install-recommends "$@"' sh "${missing[@]}" 2>&1) ||
    { tail <<<"$log" >&2; return 1; }
}

# Prints the address of this machine's Debian mirror; nothing if apt has no lists, and debootstrap then takes its default.
debian_mirror() { apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' | sort -u | sed -n 1p; }
