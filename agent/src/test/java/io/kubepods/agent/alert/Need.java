package io.kubepods.agent.alert;

import io.kubepods.agent.support.TestContainer;
import io.kubepods.agent.support.TestPod;
import java.util.List;
import java.util.Random;

/**
 * What the program of an {@link ObedientUser} really needs, and what it does with less. Amounts are millicores or MiB.
 *
 * @param limit the first one
 * @param amount the lowest limit that does no harm
 * @param gapSeconds between two peaks or bursts
 */
record Need(Kind kind, int limit, int amount, int threads, int gapSeconds) {
    /** The working set under the lowest good limit. It is just below the threshold of the alert. */
    private static final double USE = 0.94;

    /** The share of the first limit that a JVM needs outside its heap. */
    private static final double BESIDE_HEAP = 0.15;

    enum Kind {
        MEMORY_AT_START,
        MEMORY_IN_PEAKS,
        STEADY_CPU,
        CPU_IN_BURSTS,
        /** Steady work, and a probe that fails while work waits. */
        PROBE,
        /** A worker whose queue is never empty. */
        ENDLESS,
        /** A JVM fills whatever heap it has, and needs {@link #BESIDE_HEAP} more. Its heap gets too much of the limit. */
        HEAP_TOO_LARGE,
        /** Go runs each burst on as many threads as GOMAXPROCS allows. */
        TOO_MANY_THREADS
    }

    static Need random(Random random) {
        Kind kind = Kind.values()[random.nextInt(Kind.values().length)];
        double factor = 1.1 + random.nextDouble(2.9);
        int cpu = List.of(20, 100, 200, 250, 500, 800, 1_000).get(random.nextInt(7));
        int memory = List.of(96, 128, 256, 300, 512, 1_024, 2_048).get(random.nextInt(7));
        int threads = 1 + random.nextInt(3);
        return switch (kind) {
            case MEMORY_AT_START, MEMORY_IN_PEAKS ->
                new Need(kind, memory, (int) (factor * memory), 1, 60 * (2 + random.nextInt(8)));
            case STEADY_CPU, PROBE ->
                new Need(kind, cpu, (int) (factor * cpu), threads + (int) (factor * cpu) / 1_000, 1);
            case CPU_IN_BURSTS ->
                new Need(
                        kind,
                        (int) (1_000 * threads / Math.max(1.6, factor)) / 10 * 10,
                        1_000 * threads,
                        threads,
                        10 + random.nextInt(30));
            case ENDLESS -> new Need(kind, 1_000 * threads, Integer.MAX_VALUE, 16, 1);
            case HEAP_TOO_LARGE -> new Need(kind, 1_024 * threads, 1_024 * threads, 1, 60 * (2 + random.nextInt(8)));
            case TOO_MANY_THREADS -> new Need(kind, 300 * threads, 1_000, 8, 10 + random.nextInt(30));
        };
    }

    boolean isOfMemory() {
        return kind == Kind.MEMORY_AT_START || kind == Kind.MEMORY_IN_PEAKS || kind == Kind.HEAP_TOO_LARGE;
    }

    /** The runtime's first option; "" if there is none. */
    String option() {
        return switch (kind) {
            case HEAP_TOO_LARGE -> "-XX:MaxRAMPercentage=90";
            case TOO_MANY_THREADS -> "GOMAXPROCS=" + threads;
            default -> "";
        };
    }

    boolean isMetBy(Spec spec) {
        return switch (kind) {
            case HEAP_TOO_LARGE -> usedByJvm(spec) <= spec.limit();
            case TOO_MANY_THREADS -> spec.limit() >= 1_000 * spec.optionValue();
            default -> spec.limit() >= amount;
        };
    }

    private int usedByJvm(Spec spec) {
        return spec.limit() * spec.optionValue() / 100 + (int) (BESIDE_HEAP * limit);
    }

    int used() {
        return (int) (USE * amount);
    }

    /** Call each second, with the pod's age. */
    void run(TestPod pod, Spec spec, int age) {
        TestContainer main = pod.main;
        int used = used();
        switch (kind) {
            case MEMORY_AT_START -> {
                // The kubelet restarts at once, and then after 10 s, 20 s and so on, up to five minutes.
                if (used > main.mebibytes()
                        && (List.of(7, 12, 27, 52, 97, 182).contains(age) || (age % 300 == 47 && age > 300))) {
                    main.oomKill();
                } else if (used <= main.mebibytes() && age % 30 == 7) {
                    main.use(used);
                }
            }
            case MEMORY_IN_PEAKS -> {
                if (used > main.mebibytes() && age % gapSeconds == 50) {
                    main.oomKill();
                }
            }
            case STEADY_CPU -> main.addSteadyWork(amount, threads);
            case PROBE -> {
                if (main.hasBacklog() && age % 90 == 89) {
                    main.restart(137, "Error");
                }
                main.addSteadyWork(amount, threads);
            }
            case CPU_IN_BURSTS -> main.addWork(age % gapSeconds == 0 ? 400L * threads : 0, threads);
            case ENDLESS -> main.addWork(1_000L * threads, threads);
            case HEAP_TOO_LARGE -> {
                // The heap fills within each gap, which looks like a leak.
                int filled = isMetBy(spec) ? Math.min(age, gapSeconds) : age % gapSeconds;
                if (!isMetBy(spec) && age > 0 && filled == 0) {
                    main.oomKill();
                } else if (age % 5 == 0) {
                    main.use(80 + (long) (Math.min(usedByJvm(spec), spec.limit()) - 80) * filled / gapSeconds);
                }
            }
            case TOO_MANY_THREADS -> main.addWork(age % gapSeconds == 0 ? 400 : 0, spec.optionValue());
        }
    }
}
