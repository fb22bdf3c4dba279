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

# use_suite SUITE ARCHITECTURE DIRECTORY: lets suite_apt download packages of another suite of Debian, without changing this machine's lists.
use_suite() {
  local mirror
  mirror=$(debian_mirror)
  suite_config=$3/conf
  mkdir -p "$3/lists/partial"
  : >"$3/status"
  echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] ${mirror:-http://deb.debian.org/debian} $1 main" >"$3/sources.list"
  cat >"$suite_config" <<END
#clear APT::Architectures;
APT::Architecture "$2";
APT::Architectures { "$2"; };
APT::Install-Recommends "false";
APT::Sandbox::User "root";
Acquire::Languages "none";
Acquire::Retries "3";
Dir::State "$3";
Dir::State::status "$3/status";
Dir::Cache "$3";
Dir::Etc::SourceList "$3/sources.list";
Dir::Etc::SourceParts "/dev/null";
END
  suite_apt update --error-on=any
}
suite_apt() { APT_CONFIG=$suite_config apt-get -qq "$@"; }
