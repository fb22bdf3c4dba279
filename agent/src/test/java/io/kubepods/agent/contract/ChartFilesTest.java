package io.kubepods.agent.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.GoldenFile;
import io.kubepods.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The chart has copies of the rules and dashboards, because Flux and helm-git cannot follow links out of its folder. */
class ChartFilesTest {
    @ParameterizedTest
    @CsvSource({
        "deploy/rules, exporter.rules.yaml, rules",
        "deploy/rules, plain.rules.yaml, rules",
        "dashboards, .json, dashboards"
    })
    void theCopiesAreCurrent(String source, String suffix, String target) throws IOException {
        Path copies = Repository.path("deploy/chart/files").resolve(target);
        List<Path> names = names(Repository.path(source), suffix);
        for (Path name : names) {
            GoldenFile.check(
                    copies.resolve(name),
                    Files.readString(Repository.path(source).resolve(name)));
        }
        assertEquals(names, names(copies, suffix));
    }

    private static List<Path> names(Path directory, String suffix) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(Path::getFileName)
                    .filter(name -> name.toString().endsWith(suffix))
                    .sorted()
                    .toList();
        }
    }
}
