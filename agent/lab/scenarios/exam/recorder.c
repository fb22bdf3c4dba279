// Writes the changes of the kernel's files and log to its output, until SIGTERM. KernelPlayer.java reads them.
//
//   clock MILLISECONDS       the wall clock minus the monotonic one
//   round TIME               a round of all files, each second. Times are monotonic, in milliseconds
//   period TIME              a round of only the containers' cpu.stat, ten times a second
//   new NUMBER INODE PATH    a directory, or a file if the inode is 0
//   gone NUMBER              it was removed, with all below it
//   text NUMBER LENGTH       the content of a file follows
//   NUMBER SKIP+DIFFERENCE SKIP=DIGITS ...     only numbers in the file have changed; each step skips those that have not
//   log LENGTH               a record of /dev/kmsg follows
//
// Four results of system calls are stored as files: the size of /proc/PID/fd, the used bytes of /proc/PID/root/dev/shm, a cgroup's attribute
// user.oomd_ooms, and the network of a process. /proc/PID/net has the name of a directory /proc/net-INODE.
#define _GNU_SOURCE
#include <dirent.h>
#include <fcntl.h>
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/statfs.h>
#include <sys/xattr.h>
#include <time.h>
#include <unistd.h>

#define NAMES(...) ((const char *[]){__VA_ARGS__, nullptr})

// If these are unchanged, nothing has run in the cgroup. Its other files and its processes are then read in every tenth round.
static const char **signs_of_life = NAMES("cpu.stat", "memory.current", "cpu.max", "cpu.weight", "memory.max");
static const char **cgroup_files = NAMES(
    "cgroup.controllers", "cgroup.events", "cgroup.procs", "cgroup.threads", "cpu.max.burst", "cpu.pressure", "cpu.stat.local", "io.pressure",
    "io.stat", "memory.events", "memory.events.local", "memory.high", "memory.low", "memory.min", "memory.oom.group", "memory.peak",
    "memory.pressure", "memory.stat", "memory.swap.current", "memory.swap.events", "memory.swap.max", "memory.swap.peak", "pids.current",
    "pids.events", "pids.events.local", "pids.max", "pids.peak");
static const char **process_files = NAMES("cmdline", "limits", "mountinfo", "oom_score", "oom_score_adj", "stat");
static const char **network_files = NAMES("dev", "netstat", "snmp", "sockstat", "sockstat6", "tcp", "tcp6");
static const char **machine_files = NAMES("diskstats", "meminfo", "partitions", "stat", "vmstat", "sys/kernel/osrelease", "sys/kernel/random/boot_id");

typedef struct Entry {
  char *name, *path, *text;
  int number, length, descriptor;
  long inode, created, seen;
  struct Entry *children, *next;
} Entry;

static Entry top = {.path = ""}, *proc;
static long rounds;
static char buffer[256 * 1024];
static volatile sig_atomic_t is_stopped;

static long millis(clockid_t clock) {
  struct timespec now;
  clock_gettime(clock, &now);
  return now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

static Entry *find(Entry *parent, const char *name) {
  Entry *each = parent->children;
  while (each && strcmp(each->name, name)) each = each->next;
  return each;
}

static Entry *entry(Entry *parent, const char *name, long inode) {
  static int numbers;
  Entry *found = find(parent, name);
  if (!found) {
    found = malloc(sizeof *found);
    *found = (Entry){.name = strdup(name), .number = ++numbers, .descriptor = -1, .inode = inode, .created = rounds, .next = parent->children};
    if (asprintf(&found->path, "%s/%s", parent->path, name) < 0) abort();
    parent->children = found;
    printf("new %d %ld %s\n", found->number, inode, found->path + 1);
  }
  found->seen = rounds;
  return found;
}

// Prints the numbers that differ. Returns 0 if anything else does.
static int print_numbers(FILE *out, const Entry *file, const char *text, int length) {
  const char *old = file->text, *old_end = old + file->length, *end = text + length;
  for (int skipped = 0; old < old_end && text < end;) {
    int old_digits = strspn(old, "0123456789"), digits = strspn(text, "0123456789");
    if (!old_digits || !digits) {
      if (*old++ != *text++) return 0;
      continue;
    }
    if (digits == old_digits && !memcmp(old, text, digits)) {
      skipped++;
    } else {
      int is_plain = digits < 18 && old_digits < 18 && (*text != '0' || digits == 1);
      if (is_plain) fprintf(out, " %d%+ld", skipped, atol(text) - atol(old));
      else fprintf(out, " %d=%.*s", skipped, digits, text);
      skipped = 0;
    }
    old += old_digits;
    text += digits;
  }
  return old == old_end && text == end;
}

// Stores the content of the buffer. Returns 1 if it is new.
static int store(Entry *directory, const char *name, int length) {
  Entry *file = entry(directory, name, 0);
  if (file->text && file->length == length && !memcmp(file->text, buffer, length)) return 0;
  buffer[length] = 0;
  char *numbers;
  size_t size;
  FILE *out = open_memstream(&numbers, &size);
  int is_similar = file->text && print_numbers(out, file, buffer, length);
  fclose(out);
  if (is_similar) {
    printf("%d%s\n", file->number, numbers);
  } else {
    printf("text %d %d\n", file->number, length);
    fwrite(buffer, 1, length, stdout);
  }
  free(numbers);
  file->text = memcpy(realloc(file->text, length + 1), buffer, length + 1);
  file->length = length;
  return 1;
}

// A read returns at most a page of a long file.
static int read_all(int descriptor) {
  int length = 0, piece;
  do {
    piece = pread(descriptor, buffer + length, sizeof buffer - 1 - length, length);
    length += piece;
  } while (piece > 2048);
  return piece < 0 ? -1 : length;
}

// Files of /proc do not stay open, because they would keep a container's mounts and network.
static void record_proc_file(Entry *directory, const char *from, const char *name) {
  char path[256];
  snprintf(path, sizeof path, "%s/%s", from, name);
  int descriptor = open(path, O_RDONLY), length = read_all(descriptor);
  close(descriptor);
  if (length >= 0) store(directory, name, length);
}

static void record_proc_files(Entry *directory, const char *from, const char **names) {
  for (; *names; names++) record_proc_file(directory, from, *names);
}

static int record_cgroup_files(Entry *cgroup, const char **names) {
  int has_changed = 0;
  for (; *names; names++) {
    Entry *known = find(cgroup, *names);
    int descriptor = known ? known->descriptor : openat(cgroup->descriptor, *names, O_RDONLY);
    int length = descriptor < 0 ? -1 : read_all(descriptor);
    if (length >= 0) {
      has_changed |= store(cgroup, *names, length);
      find(cgroup, *names)->descriptor = descriptor;
    } else if (!known && descriptor >= 0) {
      close(descriptor);
    }
  }
  return has_changed;
}

static void record_network(Entry *process, int is_due) {
  char path[64];
  struct stat namespace;
  snprintf(path, sizeof path, "%s/ns/net", process->path);
  if (is_due && stat(path, &namespace) == 0) store(process, "net", sprintf(buffer, "net-%ld", namespace.st_ino));
  Entry *link = find(process, "net"), *known = link ? find(proc, link->text) : nullptr;
  if (link && (!known || known->seen < rounds)) {
    snprintf(path, sizeof path, "%s/net", process->path);
    record_proc_files(entry(proc, link->text, 1), path, network_files);
  }
}

static void record_process(Entry *process) {
  char path[64];
  struct stat descriptors;
  struct statfs shm;
  record_proc_files(process, process->path, process_files);
  snprintf(path, sizeof path, "%s/fd", process->path);
  if (stat(path, &descriptors) == 0) store(process, "fd", sprintf(buffer, "%ld", descriptors.st_size));
  snprintf(path, sizeof path, "%s/root/dev/shm", process->path);
  if (statfs(path, &shm) == 0) store(process, "root/dev/shm", sprintf(buffer, "%ld", shm.f_bsize * (shm.f_blocks - shm.f_bfree)));
}

// Of processes outside of pods, only oom_score_adj is recorded. It identifies the kubelet.
static void record_tasks(Entry *list, int is_in_pod, int is_due) {
  char id[16], name[64];
  int used;
  for (const char *at = list ? list->text : ""; sscanf(at, "%15s%n", id, &used) == 1; at += used) {
    Entry *task = entry(proc, id, 1);
    if (!is_in_pod) {
      if (task->created == rounds || rounds % 10 == 0) record_proc_file(task, task->path, "oom_score_adj");
    } else if (!strcmp(list->name, "cgroup.procs")) {
      if (is_due) record_process(task);
      record_network(task, is_due);
    } else if (is_due) {
      snprintf(name, sizeof name, "task/%s/stat", id);
      record_proc_files(task, task->path, NAMES("status", name));
    }
  }
}

// The attribute can still be read after the cgroup was removed.
static void record_attributes(Entry *cgroup) {
  int length = cgroup->inode && cgroup->descriptor >= 0 ? fgetxattr(cgroup->descriptor, "user.oomd_ooms", buffer, 64) : -1;
  if (length >= 0) store(cgroup, "user.oomd_ooms", length);
}

static void forget(Entry *gone) {
  record_attributes(gone);
  for (Entry *each = gone->children, *next; each; each = next) {
    next = each->next;
    forget(each);
  }
  if (gone->descriptor >= 0) close(gone->descriptor);
  free(gone->name);
  free(gone->path);
  free(gone->text);
  free(gone);
}

static void remove_unseen_directories(Entry *parent) {
  for (Entry **link = &parent->children; *link;) {
    Entry *each = *link;
    if (each->inode && each->seen < rounds) {
      int number = each->number;
      *link = each->next;
      forget(each);
      printf("gone %d\n", number);
    } else {
      link = &each->next;
    }
  }
}

static void record_cgroup(Entry *cgroup, int depth) {
  if (cgroup->descriptor < 0) cgroup->descriptor = open(cgroup->path, O_RDONLY);
  int is_due = record_cgroup_files(cgroup, signs_of_life) || rounds - cgroup->created < 5 || (rounds + cgroup->number) % 10 == 0;
  if (is_due) {
    record_cgroup_files(cgroup, cgroup_files);
    record_attributes(cgroup);
  }
  int is_in_pod = strstr(cgroup->path, "/kubepods") != nullptr;
  if (depth > 0) record_tasks(find(cgroup, "cgroup.procs"), is_in_pod, is_due);
  if (is_in_pod) record_tasks(find(cgroup, "cgroup.threads"), is_in_pod, is_due);

  lseek(cgroup->descriptor, 0, SEEK_SET);
  for (long length; (length = getdents64(cgroup->descriptor, buffer, sizeof buffer)) > 0;) {
    for (struct dirent64 *each = (void *)buffer; (char *)each < buffer + length; each = (void *)each + each->d_reclen) {
      Entry *known = find(cgroup, each->d_name);
      int is_replaced = known && known->inode != (long)each->d_ino; // it is gone in this round, and new in the next one
      if (each->d_type == DT_DIR && each->d_name[0] != '.' && !is_replaced) entry(cgroup, each->d_name, each->d_ino);
    }
  }
  remove_unseen_directories(cgroup);
  for (Entry *each = cgroup->children; each; each = each->next) {
    if (each->inode) record_cgroup(each, depth + 1);
  }
}

static void record_period(Entry *cgroup) {
  if (strstr(cgroup->path, "/cri-containerd-")) record_cgroup_files(cgroup, NAMES("cpu.stat"));
  for (Entry *each = cgroup->children; each; each = each->next) {
    if (each->inode) record_period(each);
  }
}

static void stop(int signal) { is_stopped = signal; }

int main() {
  signal(SIGTERM, stop);
  setvbuf(stdout, nullptr, _IOFBF, 1 << 20);
  setrlimit(RLIMIT_NOFILE, &(struct rlimit){65536, 65536});
  int log = open("/dev/kmsg", O_RDONLY | O_NONBLOCK);
  // With this priority on the guest's one CPU, nothing runs during a round. So its files are from the same moment.
  if (sched_setscheduler(0, SCHED_FIFO, &(struct sched_param){1}) < 0 || lseek(log, 0, SEEK_END) < 0) {
    perror("recorder");
    return 1;
  }
  printf("clock %ld\n", millis(CLOCK_REALTIME) - millis(CLOCK_MONOTONIC));
  Entry *cgroups = nullptr;
  for (long due = millis(CLOCK_MONOTONIC), round_due = due; !is_stopped;) {
    long now = millis(CLOCK_MONOTONIC);
    if (now >= round_due) {
      printf("round %ld\n", now);
      rounds++;
      proc = entry(&top, "proc", 1);
      cgroups = entry(&top, "sys/fs/cgroup", 1);
      record_cgroup(cgroups, 0);
      record_proc_files(proc, "/proc", machine_files);
      record_network(entry(proc, "1", 1), 1);
      remove_unseen_directories(proc);
      for (int length; (length = read(log, buffer, sizeof buffer)) > 0;) printf("log %d\n%.*s", length, length, buffer);
      fflush(stdout);
      while (round_due <= now) round_due += 1000;
    } else {
      printf("period %ld\n", now);
      record_period(cgroups);
    }
    while (due <= millis(CLOCK_MONOTONIC)) due += 100;
    clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &(struct timespec){due / 1000, due % 1000 * 1000000}, nullptr);
  }
}
