# shellcheck shell=bash
# Functions that share this machine's CPUs between guests and other work.

# Prints the CPUs that this process may use, one on each line.
allowed_cpus() {
  local range
  for range in $(sed -n 's/^Cpus_allowed_list://p' /proc/self/status | tr , ' '); do seq "${range%-*}" "${range#*-}"; done
}

# Sets $cpu to the CPU with the fewest guests. It counts as taken until this shell ends.
take_cpu() { # DIRECTORY_FOR_LOCKS
  local guests lock
  for ((guests = 0; ; guests++)); do
    for cpu in $(allowed_cpus | tac); do
      exec {lock}>"$1/cpu-$cpu-guest-$guests.lock"
      ! flock --nonblock "$lock" || return 0
      exec {lock}>&-
    done
  done
}
