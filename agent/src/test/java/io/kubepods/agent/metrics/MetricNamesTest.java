package io.kubepods.agent.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MetricNamesTest {
    @Test
    void aSearchForAFullNameFindsItsDeclaration() throws IOException {
        StringBuilder sources = new StringBuilder();
        try (Stream<Path> files = Files.list(Repository.path("agent/src/main/java/io/kubepods/agent/metrics"))) {
            for (Path file : files.filter(each -> each.toString().endsWith("Families.java"))
                    .toList()) {
                sources.append(Files.readString(file));
            }
        }
        assertEquals(
                List.of(),
                AllFamilies.names()
                        .filter(name -> !Pattern.compile(name + "[\",\\n]")
                                .matcher(sources)
                                .find())
                        .toList());
    }
}
