package io.kubepods.plugin.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.diagnosis.problems.Acceptance;
import io.kubepods.diagnosis.problems.Check;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class PluginCatalogueTest {
    /** Otherwise the agent would report an annotation that accepts one of them. */
    @Test
    void theAgentKnowsThePluginsIds() {
        assertEquals(
                PluginCatalogue.KINDS.stream().map(Check.Kind::id).collect(Collectors.toSet()), Acceptance.OF_PLUGIN);
    }
}
