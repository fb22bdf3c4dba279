package io.kubepods.diagnosis.problems.checks.cpu;

import io.kubepods.diagnosis.problems.FactsText;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CpuContentionTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cpu.contention=0.5 | 30 waited 50 % of the time for CPUs…Raise its requests.cpu.
            cpu.contention=0.24 | fine
            cpu.contention=0.03, cpu.contentionDelay.seconds=0.6, cpu.contentionDelay.minutes=0.6 0.2 0.3 | 31 other work on the node delays it by up to about 600 ms…200 ms in 3 of the last 3 minutes. Raise…
            cpu.contention=0.03, cpu.contentionDelay.seconds=0.6, cpu.contentionDelay.minutes=0.6 0.19 0.3 | fine
            cpu.contention=0.03, cpu.contentionDelay.minutes=0 0 0 0 0 0 1 1 1 | fine
            cpu.contention=0.9, cpu.contentionDelay.minutes=0.3 0.3 0.3 | 54 other work on the node delays it…It waited 90 % of the last minute…
            cpu.cores=0, ioWait=0 | fine
            cpu.cores=1, ioWait=0 | not checked: waits for CPU (no value yet)
            cpu.cores=1 | not checked: …no pressure files)
            """)
    void verdicts(String facts, String verdict) {
        FactsText.assertVerdict(verdict, FactsText.verdict(new CpuContention(), facts));
    }
}
