package io.kubepods.agent.demo;

import io.kubepods.model.kubelet.Cpu;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Random;

/** The simulated machine: size, clock, kernel log and new ids. The same steps always give the same ids and numbers. */
final class DemoHost {
    static final String NAME = "demo-control-plane";
    static final int CPUS = 6;
    static final long MEMORY_BYTES = 8_148_520L * 1024;
    static final int DISK_MAJOR = 259;
    static final String PARTITIONS = "major minor  #blocks  name\n\n 259        0   62914560 nvme0n1\n";
    private static final long SEED = 20_250_101;
    private static final long BOOT_TO_START_USEC = 60_000_000;

    final Random random = new Random(SEED);
    private final Instant bootedAt;
    long uptimeUsec = BOOT_TO_START_USEC;
    private int lastPid = 400;
    private final StringBuilder kernelLog = new StringBuilder();
    private long nextRecordId = 1_000;

    DemoHost(Instant startedAt) {
        bootedAt = startedAt.truncatedTo(ChronoUnit.SECONDS).minus(uptimeUsec, ChronoUnit.MICROS);
    }

    /** The time since the start of the demo. */
    long elapsedUsec() {
        return uptimeUsec - BOOT_TO_START_USEC;
    }

    /** Returns the periods of 100 ms since the last peak of load began. Peaks begin at 1 s, 31 s and so on. */
    long periodsSincePeak() {
        return Math.floorMod(elapsedUsec() - 1_000_000, 30_000_000) / Cpu.DEFAULT_PERIOD;
    }

    boolean isPeak() {
        return periodsSincePeak() >= 1 && periodsSincePeak() <= 4;
    }

    /**
     * Returns the share of their full load that three example pods have now, from 0.68 to 1. It swings every seven
     * minutes, and is 1 for two minutes around the first scrape, which comes after ten minutes.
     */
    double load() {
        double secondsAfterFirstScrape = elapsedUsec() / 1e6 - 600;
        return Math.min(1, 0.88 + 0.2 * Math.cos(2 * Math.PI * secondsAfterFirstScrape / 420));
    }

    /** The current time in whole seconds, as in the API. */
    Instant now() {
        return bootedAt.plusSeconds(uptimeUsec / 1_000_000);
    }

    /** Writes each line to the kernel log, in the format of /dev/kmsg. */
    void log(String lines) {
        lines.lines().forEach(line -> kernelLog.append("6,%d,%d,-;%s\n".formatted(nextRecordId++, uptimeUsec, line)));
    }

    /** Returns the kernel log's records since the last call. */
    String takeLog() {
        String records = kernelLog.toString();
        kernelLog.setLength(0);
        return records;
    }

    int nextPid() {
        lastPid += 3 + random.nextInt(30);
        return lastPid;
    }

    String randomHex(int digits) {
        StringBuilder hex = new StringBuilder(digits);
        while (hex.length() < digits) {
            hex.append(Character.forDigit(random.nextInt(16), 16));
        }
        return hex.toString();
    }
}
