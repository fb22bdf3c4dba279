// The first process of record-model's guest. It runs the cases from its console on the real scheduler, and prints a line of JSON for each.
// A server is a pool of threads that compute and sleep. Its work is measured in CPU time, so all CPUs work at once in the guest's time.
#define _GNU_SOURCE
#include <fcntl.h>
#include <math.h>
#include <poll.h>
#include <pthread.h>
#include <semaphore.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/mount.h>
#include <sys/reboot.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <termios.h>
#include <time.h>
#include <unistd.h>

#include "model-loads.h"

#define POD "/cgroup/pod"
#define SERVER POD "/server"
#define NEIGHBOUR "/cgroup/neighbour"

enum { SECONDS = 21, MAX_SECONDS = 600, EXTRA_SAMPLES = 991, MAX_TASKS = 20000, OTHER_THREADS = 16, NEIGHBOUR_MILLIS = 8000, NEIGHBOUR_SECONDS = 7, BURSTS = SECONDS / NEIGHBOUR_SECONDS };

// The second of the one burst in a case with the option every.
enum { RARE_BURST_AT = 30 };

// The columns of a sample.
enum { CONTAINER_STAT = 0, CONTAINER_PRESSURE = 4, POD_STAT = 6, STALLED = 10, NEIGHBOUR_USAGE, NODE_WAITING, NEIGHBOUR_PRESSURE, COLUMNS = NEIGHBOUR_PRESSURE + 2 };

struct setup {
  const struct load *load;
  long seed, limit_millis, burst_millis, request_millis, neighbour_ms, neighbour_limit_millis, serving_request_millis, every_seconds;
};

struct task {
  const struct work *work;
  double due, latency; // in seconds
};

struct queue {
  sem_t ready;
  atomic_int taken;
  int added;
  struct task *tasks[MAX_TASKS];
};

// Shared by the client and the server.
static struct run {
  double start;
  int count;
  atomic_int done;
  struct task tasks[MAX_TASKS];
  struct queue requests, others;
  _Atomic double burst_latencies[BURSTS]; // of a neighbour that serves, in seconds
} *run;

static long samples[10 * MAX_SECONDS + EXTRA_SAMPLES][COLUMNS];
static int sample_count;

static atomic_int collectors;
static pthread_mutex_t world = PTHREAD_MUTEX_INITIALIZER;
static pthread_cond_t collected = PTHREAD_COND_INITIALIZER;

static int length_of(const struct setup *setup) { return setup->every_seconds ? setup->every_seconds : SECONDS; }

// Tasks that are late get 99 s more.
static int most_samples(const struct setup *setup) { return 10 * length_of(setup) + EXTRA_SAMPLES; }

static double seconds_of(clockid_t clock) {
  struct timespec time;
  clock_gettime(clock, &time);
  return time.tv_sec + time.tv_nsec / 1e9;
}

static void sleep_until(double seconds) {
  struct timespec time = {seconds, fmod(seconds, 1) * 1e9};
  clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &time, nullptr);
}

static void fail(const char *what) {
  perror(what);
  exit(1);
}

static void write_file(const char *path, const char *format, long number) {
  int file = open(path, O_WRONLY);
  if (dprintf(file, format, number) < 0) fail(path);
  close(file);
}

// Returns the number after the key, in the line that begins with the given text.
static long read_number(const char *path, const char *line, const char *key) {
  char text[1024] = {0};
  int file = open(path, O_RDONLY);
  if (read(file, text, sizeof text - 1) < 0) fail(path);
  close(file);
  return atol(strstr(strstr(text, line), key) + strlen(key));
}

static void start_threads(int count, void *(*body)(void *), void *argument) {
  for (pthread_t thread; count > 0; count--) pthread_create(&thread, nullptr, body, argument);
}

// The server and the neighbour

static void wait_for_collectors() {
  pthread_mutex_lock(&world);
  while (collectors) pthread_cond_wait(&collected, &world);
  pthread_mutex_unlock(&world);
}

static void compute(double millis, bool stops_for_collectors) {
  double end = seconds_of(CLOCK_THREAD_CPUTIME_ID) + millis / 1e3;
  while (seconds_of(CLOCK_THREAD_CPUTIME_ID) < end) {
    // QEMU counts a nop as a nanosecond, but does no work for it. At a pause, it runs the next CPU.
    for (int i = 0; i < 100; i++) asm volatile(".rept 400; nop; .endr");
    asm volatile("pause");
    if (stops_for_collectors && collectors) wait_for_collectors();
  }
}

static _Noreturn void *serve(void *from) {
  for (struct queue *queue = from;;) {
    sem_wait(&queue->ready);
    struct task *task = queue->tasks[queue->taken++];
    bool collects = task->work->role == COLLECTION;
    collectors += collects;
    for (int step = 0; step < task->work->steps; step++) {
      if (step > 0) usleep(task->work->sleep_ms * 1e3);
      compute(task->work->cpu_ms, !collects);
    }
    if (collects && --collectors == 0) {
      pthread_mutex_lock(&world);
      pthread_cond_broadcast(&collected);
      pthread_mutex_unlock(&world);
    }
    task->latency = seconds_of(CLOCK_MONOTONIC) - run->start - task->due;
    run->done++;
  }
}

static _Noreturn void *keep_busy(void *of) {
  const struct setup *setup = of;
  // The reads of the pressure must not keep step with the neighbour in every case.
  for (int burst = 0;; burst++) {
    double begin = run->start + (setup->seed + setup->neighbour_ms) % 7 / 7.0 + (setup->every_seconds ? RARE_BURST_AT + burst * 2 * MAX_SECONDS : burst * NEIGHBOUR_SECONDS);
    sleep_until(begin);
    if (setup->serving_request_millis) {
      compute(setup->neighbour_ms / 2.0, false); // two threads share each CPU
      if (burst < BURSTS) run->burst_latencies[burst] = seconds_of(CLOCK_MONOTONIC) - begin; // the last thread's stays
    } else {
      while (seconds_of(CLOCK_MONOTONIC) < begin + setup->neighbour_ms / 1e3) compute(1, false);
    }
  }
}

static pid_t start_server(const struct setup *setup) {
  pid_t pid = fork();
  if (pid != 0) return pid;
  write_file(SERVER "/cgroup.procs", "%ld", 0);
  start_threads(setup->load->threads, serve, &run->requests);
  start_threads(OTHER_THREADS, serve, &run->others);
  for (;;) pause();
}

static pid_t start_neighbour(struct setup *setup) {
  pid_t pid = fork();
  if (pid != 0) return pid;
  write_file(NEIGHBOUR "/cpu.max", setup->neighbour_limit_millis ? "%ld" : "max", 100 * setup->neighbour_limit_millis);
  write_file(NEIGHBOUR "/cgroup.procs", "%ld", 0);
  if (setup->neighbour_ms) start_threads(2 * sysconf(_SC_NPROCESSORS_ONLN), keep_busy, setup);
  for (;;) pause();
}

static void stop(pid_t pid) {
  kill(pid, SIGKILL);
  waitpid(pid, nullptr, 0);
}

// The kubelet's formula (getCPUWeight of pkg/kubelet/cm/cgroup_manager_linux.go, 1.34).
static long weight(long millis) { return 1 + (millis * 1024 / 1000 - 2) * 9999 / 262142; }

static void create_cgroups(const struct setup *setup) {
  mkdir(POD, 0755);
  write_file(POD "/cgroup.subtree_control", "+cpu", 0);
  mkdir(SERVER, 0755);
  if (setup->limit_millis) {
    write_file(POD "/cpu.max", "%ld 100000", 100 * setup->limit_millis);
    write_file(POD "/cpu.max.burst", "%ld", 100 * setup->burst_millis);
    write_file(SERVER "/cpu.max", "%ld 100000", 100 * setup->limit_millis);
    write_file(SERVER "/cpu.max.burst", "%ld", 100 * setup->burst_millis);
  }
  if (setup->request_millis) write_file(POD "/cpu.weight", "%ld", weight(setup->request_millis));
  write_file(NEIGHBOUR "/cpu.weight", "%ld", weight(setup->serving_request_millis ? setup->serving_request_millis : NEIGHBOUR_MILLIS));
}

// The client

static int compare_due(const void *a, const void *b) {
  double difference = ((const struct task *) a)->due - ((const struct task *) b)->due;
  return (difference > 0) - (difference < 0);
}

static double arrival_time(const struct setup *setup, const struct work *work, int arrival) {
  if (work->per_second == ONCE) return RARE_BURST_AT + drand48();
  return work->per_second < 1 ? (arrival + 0.6 * drand48()) / work->per_second : length_of(setup) * drand48();
}

// The same seed gives the same tasks.
static void plan_tasks(const struct setup *setup) {
  memset(run, 0, sizeof *run);
  sem_init(&run->requests.ready, true, 0);
  sem_init(&run->others.ready, true, 0);
  srand48(setup->seed);
  for (const struct work *work = setup->load->kinds; work < setup->load->kinds + KINDS; work++) {
    int arrivals = work->per_second == ONCE ? 1 : floor(work->per_second * length_of(setup));
    for (int arrival = 0; arrival < arrivals; arrival++) {
      double due = arrival_time(setup, work, arrival);
      for (int i = 0; i < work->tasks; i++) run->tasks[run->count++] = (struct task){work, due + work->spread_ms / 1e3 * drand48(), 0};
    }
  }
  qsort(run->tasks, run->count, sizeof *run->tasks, compare_due);
}

static void *send_tasks(void *unused) {
  for (struct task *task = run->tasks; task < run->tasks + run->count; task++) {
    struct queue *queue = task->work->role == REQUEST ? &run->requests : &run->others;
    sleep_until(run->start + task->due);
    queue->tasks[queue->added++] = task;
    sem_post(&queue->ready);
  }
  return unused;
}

static void read_stat(const char *path, long *into) {
  const char *keys[] = {"usage_usec ", "nr_periods ", "nr_throttled ", "throttled_usec "};
  for (int i = 0; i < 4; i++) into[i] = read_number(path, "", keys[i]);
}

// Every 100 ms, until all tasks are done. The kernel averages pressure at each read, so that is read once a second, as the agent does.
static void take_samples(const struct setup *setup) {
  for (sample_count = 0; sample_count < most_samples(setup) && (sample_count <= 10 * length_of(setup) || sample_count % 10 != 1 || run->done < run->count); sample_count++) {
    sleep_until(run->start + sample_count / 10.0);
    long *row = samples[sample_count];
    if (sample_count) memcpy(row, samples[sample_count - 1], sizeof samples[0]);
    read_stat(SERVER "/cpu.stat", row + CONTAINER_STAT);
    read_stat(POD "/cpu.stat", row + POD_STAT);
    row[STALLED] = read_number(SERVER "/cpu.stat.local", "", "throttled_usec ");
    row[NEIGHBOUR_USAGE] = read_number(NEIGHBOUR "/cpu.stat", "", "usage_usec ");
    if (sample_count % 10) continue;
    row[CONTAINER_PRESSURE] = read_number(SERVER "/cpu.pressure", "some", "total=");
    row[CONTAINER_PRESSURE + 1] = read_number(SERVER "/cpu.pressure", "full", "total=");
    row[NEIGHBOUR_PRESSURE] = read_number(NEIGHBOUR "/cpu.pressure", "some", "total=");
    row[NEIGHBOUR_PRESSURE + 1] = read_number(NEIGHBOUR "/cpu.pressure", "full", "total=");
    row[NODE_WAITING] = read_number("/cgroup/cpu.pressure", "some", "total=");
  }
}

// The output

// Prints the rise of these columns since the first sample.
static void print_columns(const char *name, int from, int to) {
  bool is_single = to - from == 1;
  printf(",\"%s\":[", name);
  for (int row = 1; row < sample_count; row++) {
    printf("%s%s", row > 1 ? "," : "", is_single ? "" : "[");
    for (int column = from; column < to; column++) printf("%s%ld", column > from ? "," : "", samples[row][column] - samples[0][column]);
    if (!is_single) printf("]");
  }
  printf("]");
}

static void print_run(const struct setup *setup) {
  printf("{\"server\":\"model\",\"shape\":\"%s\",\"seed\":%ld,\"cpus\":%ld,\"level\":\"both\"", setup->load->name, setup->seed,
         sysconf(_SC_NPROCESSORS_ONLN));
  printf(",\"quota_usec\":%ld,\"burst_usec\":%ld", setup->limit_millis ? 100 * setup->limit_millis : -1, 100 * setup->burst_millis);
  if (setup->every_seconds) printf(",\"every_seconds\":%ld", setup->every_seconds);
  if (setup->neighbour_ms) printf(",\"request_millis\":%ld,\"neighbour_busy_ms\":%ld", setup->request_millis, setup->neighbour_ms);
  if (setup->neighbour_limit_millis) printf(",\"neighbour_limit_millis\":%ld", setup->neighbour_limit_millis);
  if (setup->serving_request_millis) {
    printf(",\"serving_request_millis\":%ld,\"neighbour_latencies\":[", setup->serving_request_millis);
    for (int burst = 0; burst < BURSTS; burst++) printf("%s%.4f", burst ? "," : "", run->burst_latencies[burst]);
    printf("]");
    print_columns("neighbour_pressure", NEIGHBOUR_PRESSURE, COLUMNS);
  }
  printf(",\"requests\":[");
  const char *separator = "";
  for (struct task *task = run->tasks; task < run->tasks + run->count; task++) {
    if (task->work->role != REQUEST) continue;
    double latency = task->latency > 0 ? task->latency : most_samples(setup) / 10.0 - task->due; // not answered in time
    printf("%s[%.3f,%.1f]", separator, task->due, 1e3 * latency);
    separator = ",";
  }
  printf("]");
  print_columns("counters", CONTAINER_STAT, POD_STAT);
  print_columns("pod_counters", POD_STAT, STALLED);
  print_columns("stalled_usec", STALLED, STALLED + 1);
  print_columns("neighbour_usage_usec", NEIGHBOUR_USAGE, NEIGHBOUR_USAGE + 1);
  print_columns("node_some_usec", NODE_WAITING, NODE_WAITING + 1);
  printf("}\n");
  fflush(stdout);
}

// The cases

static long option(const char *line, const char *name) {
  const char *found = strstr(line, name);
  return found ? atol(found + strlen(name)) : 0;
}

static struct setup parse(const char *line) {
  size_t length = strcspn(line, ",");
  for (const struct load *load = LOADS; load < LOADS + sizeof LOADS / sizeof *LOADS; load++) {
    if (strlen(load->name) != length || strncmp(load->name, line, length) != 0) continue;
    return (struct setup){load, option(line, ","), option(line, ",limit="), option(line, ",burst="), option(line, ",request="), option(line, ",neighbour="),
                          option(line, ",neighbour-limit="), option(line, ",serving-request="), fmin(option(line, ",every="), MAX_SECONDS)};
  }
  fprintf(stderr, "model-loads.h has no load for the case %s", line);
  exit(1);
}

static void record(struct setup setup) {
  plan_tasks(&setup);
  create_cgroups(&setup);
  run->start = seconds_of(CLOCK_MONOTONIC) + 1;
  pid_t neighbour = start_neighbour(&setup), server = start_server(&setup);
  pthread_t client;
  pthread_create(&client, nullptr, send_tasks, nullptr);
  take_samples(&setup);
  pthread_join(client, nullptr);
  stop(server);
  stop(neighbour);
  rmdir(SERVER);
  rmdir(POD);
  print_run(&setup);
}

// Returns false at the end. Without a timer, QEMU would move the clock of an idle guest ahead until it overflows.
static bool read_case(char *line, int size) {
  while (poll(&(struct pollfd){STDIN_FILENO, POLLIN, 0}, 1, 1) == 0) continue;
  return fgets(line, size, stdin) && strcmp(line, "end\n") != 0;
}

int main() {
  mkdir("/cgroup", 0755);
  if (mount("none", "/cgroup", "cgroup2", 0, nullptr) != 0) fail("mount");
  write_file("/cgroup/cgroup.subtree_control", "+cpu", 0);
  mkdir(NEIGHBOUR, 0755);
  run = mmap(nullptr, sizeof *run, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  struct termios console;
  tcgetattr(STDIN_FILENO, &console);
  console.c_lflag &= ~ECHO;
  tcsetattr(STDIN_FILENO, TCSANOW, &console);
  puts("ready");
  for (char line[256]; read_case(line, sizeof line);) record(parse(line));
  tcdrain(STDOUT_FILENO);
  reboot(RB_POWER_OFF);
}
