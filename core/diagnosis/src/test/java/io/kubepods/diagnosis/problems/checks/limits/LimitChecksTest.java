package io.kubepods.diagnosis.problems.checks.limits;

import static io.kubepods.diagnosis.problems.FactsText.assertVerdict;
import static io.kubepods.diagnosis.problems.FactsText.verdict;

import io.kubepods.diagnosis.problems.FactsText;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.TerminationProblems;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each problem is followed by its healthy twins. */
class LimitChecksTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ~count=1024, ~limit=1024, ~hardLimit=4096, ~command=nginx, ~pid=7 | 65 has 1024 of at most 1024 open files. The process is nginx (pid 7…hard limit allows 4096.
            ~count=922, ~limit=1024, ~hardLimit=1024         | 50 has 922 of at most 1024…raise its hard limit…
            ~count=921, ~limit=1024                          | fine
            ~count=99, ~limit=100, limits.uncheckedFiles=few | 55 has 99…
            ~count=9, ~limit=100, limits.uncheckedFiles=few  | not checked: open files (few)
            """)
    void openFiles(String facts, String expected) {
        assertVerdict(expected, verdict(new OpenFilesNearLimit(), facts.replace("~", "limits.openFiles.")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            container=, podCgroup.threads=90, podCgroup.threadLimit=100 | 54 has 90 of at most 100 threads…podPidsLimit…
            container=, podCgroup.threads=89, podCgroup.threadLimit=100 | fine
            container=, podCgroup.threads=9000                          | fine
            limits.threads=20, limits.threadLimit=20                    | 60 has 20 of at most 20 threads…the container's pids.max…
            limits.threads=17, limits.threadLimit=20                    | fine
            podCgroup.threads=90, podCgroup.threadLimit=100             | fine
            """)
    void threadsNearLimit(String facts, String expected) {
        assertVerdict(expected, verdict(new ThreadsNearLimit(), facts));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            ~isOwn=true, ~level=container, ~limit=20, ~secondsAgo=300 | 65 was refused new threads at its own limit of 20 (pids.max)…5 min ago…
            ~isOwn=true, ~level=container, ~limit=20, ~secondsAgo=301 | 0 was refused…
            ~isOwn=true, ~level=container                             | 0 …at its own limit (pids.max)…before the agent started…
            ~isOwn=true, ~level=pod, ~limit=50, ~secondsAgo=1         | 65 …the pod's limit of 50…podPidsLimit…
            ~isOwn=true, ~level=node, ~limit=900, ~secondsAgo=100     | 65 was refused…limit of 900 that all pods share…
            ~isOwn=true, ~secondsAgo=1                                | 65 was refused new threads at a limit…
            container=, ~isOwn=true, ~secondsAgo=1                    | fine
            container=, ~level=pod, ~limit=50, ~secondsAgo=1          | 65 …the pod's limit of 50…
            ~level=pod, ~limit=50, ~secondsAgo=1                      | fine
            container=, ~level=node, ~limit=900, ~secondsAgo=60       | 40 the node refuses…does not count which pod…
            container=, ~level=node, ~limit=900, ~secondsAgo=61       | fine
            limits.threads=20                                         | fine
            """)
    void threadsRefused(String facts, String expected) {
        assertVerdict(expected, verdict(new ThreadsRefused(), facts.replace("~", "limits.refusal.")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ~sizeBytes=64Mi, ~usedBytes=64Mi, ~podShmemBytes=200Mi | 60 /dev/shm is full: 64Mi of 64Mi…Mount an emptyDir…
            ~sizeBytes=64Mi, ~usedBytes=60Mi, ~isVolume=true       | 57 /dev/shm is nearly full: 60Mi of 64Mi…Raise the sizeLimit…
            ~sizeBytes=64Mi, ~usedBytes=1Mi, ~podShmemBytes=64Mi   | fine
            ~sizeBytes=64Mi, ~podShmemBytes=64.1Mi                 | 40 /dev/shm is probably full…Suspicion: …df /dev/shm…
            ~podShmemBytes=64Mi                                    | 40 …usually has 64Mi…Suspicion: …
            ~sizeBytes=64Mi, ~podShmemBytes=140Mi                  | not checked: space in /dev/shm…
            ~podShmemBytes=50Mi                                    | fine
            """)
    void sharedMemory(String facts, String expected) {
        assertVerdict(expected, verdict(new SharedMemoryFull(), facts.replace("~", "podCgroup.sharedMemory.")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ~isOwn=true, ~level=container, ~limit=20, ~secondsAgo=0  | error…Before: was refused new threads at its own limit of 20…Suspicion: …could not start a thread…
            ~level=pod, ~secondsAgo=0, probes.0.type=liveness        | error…could not start a thread…podPidsLimit…
            ~isOwn=true, ~level=container, ~secondsAgo=61            | error 80 failed with exit code 1. Read its log.
            limits.openFiles.count=64, limits.openFiles.limit=64     | error…Before: has 64 of at most 64 open files. Suspicion: …could not open…
            limits.openFiles.count=9, limits.openFiles.limit=64      | error 80 failed with exit code 1. Read its log.
            limits.shmemBytes=64Mi                                   | error…Suspicion: /dev/shm is full…emptyDir…
            limits.shmemBytes=64Mi, memoryVolumes=cache              | error 80 failed with exit code 1. Read its log.
            limits.shmemBytes=128Mi                                  | error 80 failed with exit code 1. Read its log.
            """)
    void beforeAnError(String facts, String expected) {
        Problem problem = TerminationProblems.problem(
                FactsText.end("cause=ERROR, exit.code=1, " + facts.replace("~", "limits.refusal.")));
        assertVerdict(expected, problem.id() + " " + FactsText.line(problem));
    }
}
