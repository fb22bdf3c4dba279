// User-mode Linux 6.1 and 6.12 write a fixed 2,696 bytes of a process's registers. A host with AMX accepts only its whole, larger state
// (xstateregs_set of arch/x86/kernel/fpu/regset.c), so the guest's first process dies with SIGSEGV. With LD_PRELOAD, this pads the state with zeros.
#define _GNU_SOURCE
#include <elf.h>
#include <errno.h>
#include <linux/ptrace.h>
#include <stdint.h>
#include <string.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>

// XSTATE_BV lists the features that the state has. Bits 17 and 18 are AMX's.
enum { XSTATE_BV_OFFSET = 512, AMX_FEATURES = 3 << 17 };

static long set_padded(int pid, const struct iovec *part) {
  static uint64_t state[4096];
  static struct iovec whole;
  if (!whole.iov_base) {
    whole = (struct iovec){state, sizeof state};
    syscall(SYS_ptrace, PTRACE_GETREGSET, pid, NT_X86_XSTATE, &whole); // shortens iov_len to the host's size
    memset(state, 0, sizeof state);
  }
  memcpy(state, part->iov_base, part->iov_len);
  state[XSTATE_BV_OFFSET / sizeof *state] &= ~(uint64_t) AMX_FEATURES;
  return syscall(SYS_ptrace, PTRACE_SETREGSET, pid, NT_X86_XSTATE, &whole);
}

long ptrace(int request, int pid, void *address, void *data) {
  if (request == PTRACE_SETREGSET && (long) address == NT_X86_XSTATE) return set_padded(pid, data);
  if (request < PTRACE_PEEKTEXT || request > PTRACE_PEEKUSR) return syscall(SYS_ptrace, request, pid, address, data);
  // The system call stores the word, but the C library returns it.
  long word;
  if (syscall(SYS_ptrace, request, pid, address, &word) < 0) return -1;
  errno = 0;
  return word;
}
