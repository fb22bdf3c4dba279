package io.kubepods.diagnosis.problems.checks.termination;

import io.kubepods.diagnosis.problems.Cause;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.model.runtime.RuntimeFacts;
import org.jspecify.annotations.Nullable;

/** The exit codes to which a shell or a runtime gives a meaning. Any program may also choose them, so each is only a suspicion. */
public final class ExitCodes {
    public static final String JVM_HEAP_FIX =
            "Give the heap more room with -Xmx or -XX:MaxRAMPercentage, and raise limits.memory to fit. If the heap fills again, look for a leak.";
    public static final String NODE_HEAP_FIX =
            "Give the heap more room with --max-old-space-size, and raise limits.memory to fit. If the heap fills again, look for a leak.";

    private static final int NOT_EXECUTABLE = 126;
    private static final int NOT_FOUND = 127;

    /** HotSpot's report_java_out_of_memory, JDK 8u92 to 25. */
    private static final int JVM_OUT_OF_MEMORY = 3;

    private static final int SIGABRT = 134;

    /** The kernel drops the SIGABRT of process 1, so abort() goes on to an instruction that faults. */
    private static final int SIGSEGV = 139;

    private ExitCodes() {}

    /**
     * Adds the suspicion and the fix for an exit code with a known meaning.
     *
     * @param runtime a name of {@link RuntimeFacts}; null if it is unknown
     * @param mayHaveFilledHeap true if the container used enough memory for a full heap; null if unknown
     */
    public static Problem.Builder explain(
            Problem.Builder problem, int code, @Nullable String runtime, @Nullable Boolean mayHaveFilledHeap) {
        if (code == NOT_FOUND) {
            return problem.suspicion(
                            "A command or a shared library was not found. Shells and the dynamic linker exit with 127 for that.")
                    .fix(
                            "Check that the image has the command in its PATH, with the interpreter and libraries that it needs.");
        }
        if (code == NOT_EXECUTABLE) {
            return problem.suspicion("A command was found, but could not be executed. Shells exit with 126 for that.")
                    .fix(
                            "Check the file's permissions and CPU architecture. A script from a ConfigMap needs defaultMode: 0755.");
        }
        if (code == JVM_OUT_OF_MEMORY && RuntimeFacts.JVM.equals(runtime)) {
            return problem.suspicion(
                            "Its JVM ran out of heap. With -XX:+ExitOnOutOfMemoryError, it exits with 3 for that.")
                    .cause(Cause.of(Cause.Kind.HEAP_EXHAUSTED))
                    .fix(JVM_HEAP_FIX);
        }
        if ((code == SIGABRT || code == SIGSEGV)
                && RuntimeFacts.NODE.equals(runtime)
                && !Boolean.FALSE.equals(mayHaveFilledHeap)) {
            problem.title("failed with exit code " + code);
            // Native modules also crash with SIGSEGV, so that code alone says nothing.
            if (code == SIGABRT || mayHaveFilledHeap != null) {
                problem.suspicion("Node.js ran out of heap. It then aborts with 134, or with 139 if it is process 1.")
                        .cause(Cause.of(Cause.Kind.HEAP_EXHAUSTED))
                        .fix(NODE_HEAP_FIX);
            }
        }
        return problem;
    }

    /** True if only the exit code points to a full heap. The log can refute that. */
    public static boolean suspectsHeap(Problem problem) {
        return problem.hasSuspicion() && problem.cause().is(Cause.Kind.HEAP_EXHAUSTED);
    }

    public static boolean isOfShell(int code) {
        return code == NOT_EXECUTABLE || code == NOT_FOUND;
    }
}
