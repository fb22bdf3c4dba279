package io.kubepods.dashboards.rules;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.kubepods.GoldenFile;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class RuleFileTest {
    @Test
    void theFilesAreCurrent() throws IOException {
        GoldenFile.check(Path.of("../deploy/rules/workloads.rules.yaml"), RuleFile.yaml());
        GoldenFile.check(Path.of("../deploy/chart/files/rules/workloads.rules.yaml"), RuleFile.yamlForChart());
    }

    /** Grafana's alerting does not define this variable, and leaves a template that names it raw. */
    @Test
    void noTemplateNamesTheVariableOfExternalLabels() {
        assertFalse(RuleFile.yamlForChart().contains("$externalLabels"));
    }
}
