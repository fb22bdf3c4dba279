package io.kubepods.agent.contract;

import io.kubepods.Repository;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Reads the chart's defaults. */
final class ChartValues {
    private ChartValues() {}

    static JsonNode defaults() {
        YAMLMapper yaml = YAMLMapper.shared();
        JsonNode values = yaml.readTree(Repository.path("deploy/chart/values.yaml"));
        return yaml.readerForUpdating(values).readValue(Repository.path("deploy/chart/files/defaults.yaml"));
    }
}
