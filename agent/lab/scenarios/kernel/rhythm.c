/*
 * Reads files in a rhythm and ignores their content: the least that a monitoring agent can cost. CostBenchmark compares it with real ones.
 *
 * The argument is "kept" to keep all files open, or "opened" to open them for each read. Each line of standard input has the seconds between two
 * reads of a file, a blank, and its path.
 */
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <time.h>
#include <unistd.h>

int main(int count, char **arguments) {
    int kept = count > 1 && !strcmp(arguments[1], "kept");
    setrlimit(RLIMIT_NOFILE, &(struct rlimit){1 << 20, 1 << 20});
    struct file {
        int seconds, descriptor;
        char *path;
    } *files = nullptr;
    int size = 0, seconds;
    char path[4096], text[65536];
    while (scanf("%d %4095s", &seconds, path) == 2) {
        files = realloc(files, (size + 1) * sizeof *files);
        files[size++] = (struct file){seconds, kept ? open(path, O_RDONLY) : -1, strdup(path)};
    }
    struct timespec next;
    clock_gettime(CLOCK_MONOTONIC, &next);
    for (int second = 0;; second++, next.tv_sec++) {
        clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &next, nullptr);
        for (struct file *file = files; file < files + size; file++) {
            if (second % file->seconds) {
                continue;
            }
            int descriptor = kept ? file->descriptor : open(file->path, O_RDONLY);
            if (pread(descriptor, text, sizeof text, 0) < 0) {
                perror(file->path);
                return 1;
            }
            if (!kept) {
                close(descriptor);
            }
        }
    }
}
