package io.kubepods.plugin.advise;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

class DeletedRunsTest {
    /** The CronJob runs each hour, and was last scheduled at 12:00. */
    @ParameterizedTest
    @CsvSource({
        "12:05, [], false",
        "11:05, [], true",
        "11:05, [{}], false",
        "10:05, [{}], true",
        "10:05, '[{}, {}]', false"
    })
    void aRunThatIsStillActiveHasNotFailed(String lastSuccess, String active, boolean expected) {
        JsonNode cronJob = YAMLMapper.shared().readTree("""
                spec: {schedule: '0 * * * *'}
                status: {lastScheduleTime: '2026-01-01T12:00:00Z', lastSuccessfulTime: '2026-01-01T%s:00Z', active: %s}
                """.formatted(lastSuccess, active));
        assertEquals(expected, DeletedRuns.mayHaveFailed(cronJob));
    }
}
