// The program of the exam's containers. It does what its arguments say, one after the other, and then sleeps.
// SIGTERM ends it with 0.
//
//   sleep SECONDS        exit CODE             crash                 ends with SIGSEGV
//   log TEXT             message TEXT          writes the termination message
//   on-term CODE         ignore-term
//   once                 after a restart, skips the remaining arguments
//   child                a child process does the rest
//   serve STATUS         answers HTTP on port 8080 in the background; a second use changes the status
//   work MILLISECONDS    the CPU time of each answer
//   hold MIB             leak MIB              allocates so much once, or each second
//   drip SECONDS         allocates 1 MiB, waits so long, and repeats
//   fill MIB             allocates until the cgroup that is mounted at /kubepods has only so much available
//   write MIB PATH       reread PATH           reads the file again and again
//   take MIB PATH        leave PERCENT PATH    allocates so much disk space at once, or all but so much of the disk
//   grow MIB PATH        appends so much every ten seconds
//   open FILES           opens so many, or as many as it can          limit-files FILES      sets its own RLIMIT_NOFILE
//   threads COUNT        starts so many, or as many as it can         or-exit CODE           if one of these two has failed
//   limit-threads COUNT [..]                   writes pids.max of its container, or of its pod; needs a privileged container
//   zombies COUNT        leaves so many orphans that exit. Only process 1 can reap them
//   spin THREADS         uses the CPU in the background
//   burst MILLISECONDS SECONDS                 is nearly idle for SECONDS, uses so much CPU time, and repeats
#include <fcntl.h>
#include <netinet/in.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#define MIB (1L << 20)

static volatile long term_code, http_status, work_millis;
static char block[64 * 1024];

static void check(int ok, const char *what) {
  if (!ok) {
    perror(what);
    exit(99);
  }
}

static void on_term(int number) { _exit(term_code); }

static void in_background(void *(*task)(void *)) {
  pthread_t thread;
  check(pthread_create(&thread, nullptr, task, nullptr) == 0, "thread");
}

static long cpu_millis() {
  struct timespec used;
  clock_gettime(CLOCK_THREAD_CPUTIME_ID, &used);
  return used.tv_sec * 1000 + used.tv_nsec / 1000000;
}

static void work(long millis) {
  for (long end = cpu_millis() + millis; cpu_millis() < end;) {
    for (volatile int i = 0; i < 500000; i++) {}
  }
}

// The kernel counts only periods in which the cgroup takes CPU time from its quota.
static void doze(int seconds) {
  for (int i = 0; i < 10 * seconds; i++) {
    work(5);
    usleep(95000);
  }
}

static void *spin(void *unused) {
  for (;;) {}
}

static void leave_orphan() {
  pid_t child = fork();
  if (child == 0) _exit(fork() < 0);
  if (child > 0) waitpid(child, nullptr, 0);
  usleep(200000);
}

static void *serve(void *unused) {
  struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(8080)};
  int server = socket(AF_INET, SOCK_STREAM, 0), on = 1;
  setsockopt(server, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
  check(bind(server, (struct sockaddr *)&address, sizeof address) == 0 && listen(server, 128) == 0, "listen");
  for (;;) {
    char request[4096];
    int client = accept(server, nullptr, nullptr);
    if (read(client, request, sizeof request) > 0) {
      work(work_millis);
      dprintf(client, "HTTP/1.0 %ld -\r\nContent-Length: 0\r\n\r\n", http_status);
    }
    close(client);
  }
}

static void sleep_forever() {
  for (;;) pause();
}

static void hold(long mib) {
  check(mmap(nullptr, mib * MIB, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_POPULATE, -1, 0) != MAP_FAILED, "hold");
}

static long cgroup_value(const char *path, const char *key) {
  char text[8192] = "";
  int file = open(path, O_RDONLY);
  check(read(file, text, sizeof text - 1) > 0, path);
  close(file);
  return atol(strstr(text, key) + strlen(key));
}

static long available_mib() {
  long working_set = cgroup_value("/kubepods/memory.current", "") - cgroup_value("/kubepods/memory.stat", "inactive_file");
  return (cgroup_value("/kubepods/memory.max", "") - working_set) / MIB;
}

// Child processes hold the memory, because one process may not get more than 256 MiB here (see lab/run).
static void fill(long mib_left) {
  int done[2];
  check(pipe(done) == 0, "pipe");
  while (available_mib() > mib_left) {
    pid_t child = fork();
    check(child >= 0, "fork");
    if (child == 0) {
      for (long held = 0; held < 200 && available_mib() > mib_left; held += 4) hold(4);
      check(write(done[1], "", 1) == 1, "pipe");
      sleep_forever();
    }
    check(read(done[0], block, 1) == 1, "pipe");
  }
}

// Syncs each MiB, because dirty pages cannot be reclaimed at a limit.
static void write_file(long mib, const char *path) {
  int file = creat(path, 0644);
  for (long done = sizeof block; done <= mib * MIB; done += sizeof block) {
    check(write(file, block, sizeof block) > 0, path);
    if (done % MIB == 0) fdatasync(file);
  }
  close(file);
}

// Writes nothing, so it leaves the page cache and the disk to the other troubles.
static void take(long bytes, const char *path) {
  int file = open(path, O_WRONLY | O_CREAT, 0644);
  check(posix_fallocate(file, lseek(file, 0, SEEK_END), bytes) == 0, path);
  close(file);
}

static void leave(long percent, const char *path) {
  struct statvfs disk;
  check(statvfs("/", &disk) == 0, "statvfs");
  take((disk.f_bavail - disk.f_blocks * percent / 100) * disk.f_frsize, path);
}

static void reread(const char *path) {
  int file = open(path, O_RDONLY);
  check(file >= 0, path);
  for (;; usleep(500000)) {
    lseek(file, 0, SEEK_SET);
    while (read(file, block, sizeof block) > 0) {}
  }
}

static void write_message(const char *text) {
  int file = creat("/dev/termination-log", 0644);
  dprintf(file, "%s", text);
  close(file);
}

static int was_refused;

static void *idle(void *unused) {
  for (;;) pause();
}

static void start_threads(long count) {
  pthread_t thread;
  while (count-- > 0 && !was_refused) was_refused = pthread_create(&thread, nullptr, idle, nullptr) != 0;
}

static void limit_threads(long count, const char *level) {
  char cgroup[512], path[1024];
  FILE *own = fopen("/proc/self/cgroup", "r");
  check(own && fscanf(own, "0::%511s", cgroup) == 1, "cgroup");
  char *inner = strstr(cgroup, ".scope/"); // crun's
  if (inner && strcmp(level, "..") == 0) inner[strlen(".scope")] = 0;
  snprintf(path, sizeof path, "/sys/fs/cgroup%s/%s/pids.max", cgroup, level);
  check(dprintf(open(path, O_WRONLY), "%ld", count) > 0, path);
}

static void act(char *argument) {
  char *rest = argument, *verb = strsep(&rest, " "), *after = "";
  long number = rest ? strtol(rest, &after, 10) : 0;
#define ON(name) else if (strcmp(verb, name) == 0)
  if (!*verb) return;
  ON("sleep") sleep(number);
  ON("exit") exit(number);
  ON("crash") *(volatile char *)0 = 0;
  ON("log") dprintf(STDOUT_FILENO, "%s\n", rest);
  ON("message") write_message(rest);
  ON("on-term") term_code = number;
  ON("ignore-term") signal(SIGTERM, SIG_IGN);
  ON("once") { if (mkdir("/dev/shm/once", 0755) != 0) sleep_forever(); }
  ON("child") { if (fork() != 0) sleep_forever(); }
  ON("serve") {
    int is_first = http_status == 0;
    http_status = number;
    if (is_first) in_background(serve);
  }
  ON("work") work_millis = number;
  ON("hold") hold(number);
  ON("leak") for (;; sleep(1)) hold(number);
  ON("drip") for (;; sleep(number)) hold(1);
  ON("fill") fill(number);
  ON("write") write_file(number, after + 1);
  ON("take") take(number * MIB, after + 1);
  ON("leave") leave(number, after + 1);
  ON("grow") for (;; sleep(10)) take(number * MIB, after + 1);
  ON("reread") reread(rest);
  ON("open") { while (number-- > 0 && !was_refused) was_refused = dup(STDERR_FILENO) < 0; }
  ON("limit-files") check(setrlimit(RLIMIT_NOFILE, &(struct rlimit){number, number}) == 0, verb);
  ON("threads") start_threads(number);
  ON("zombies") while (number-- > 0) leave_orphan();
  ON("limit-threads") limit_threads(number, *after ? after + 1 : ".");
  ON("or-exit") { if (was_refused) exit(number); }
  ON("spin") while (number-- > 0) in_background(spin);
  ON("burst") for (;; work(number)) doze(atoi(after));
  else check(0, verb);
}

int main(int count, char **arguments) {
  signal(SIGTERM, on_term);
  signal(SIGPIPE, SIG_IGN);
  for (int i = 1; i < count; i++) act(arguments[i]);
  sleep_forever();
}
