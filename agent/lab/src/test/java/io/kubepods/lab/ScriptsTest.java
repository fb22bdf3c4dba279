package io.kubepods.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The live tests run only on request, so a script that has moved would go unnoticed. */
class ScriptsTest {
    /** How tests and scripts name a file, and its path in the repository. */
    private static final Map<String, String> REFERENCES = Map.of(
            "\\b((agent/lab|deploy/checks)/[a-z][\\w./-]*+)(?![$*])",
            "$1",
            "DIRECTORY\\s*\\.resolve\\(\"([^\"]+)\"",
            "agent/lab/$1",
            "KernelLab\\.boot\\([^,]+, \"([^\"]+)\"",
            "agent/lab/scenarios/kernel/$1",
            "new NodeLab\\(\"([^\"]+)\"",
            "agent/lab/scenarios/$1/guest.sh",
            "\\$lab\"?/([\\w./-]++)(?![$*{])",
            "agent/lab/$1",
            "\\$guest/([\\w./-]*\\w)",
            "agent/lab/scenarios/kernel/$1");

    @Test
    void everyScriptThatIsNamedExists() throws IOException {
        Set<String> named = new TreeSet<>();
        for (String folder : List.of("agent/lab", "agent/src/test/java", ".ci")) {
            try (Stream<Path> files = Files.walk(Repository.path(folder))) {
                for (Path file : files.filter(ScriptsTest::isSource).toList()) {
                    String text = Files.readString(file);
                    REFERENCES.forEach((pattern, path) -> Pattern.compile(pattern)
                            .matcher(text)
                            .results()
                            .forEach(found -> named.add(path.replace("$1", found.group(1)))));
                }
            }
        }
        assertTrue(named.containsAll(List.of("agent/lab/scenarios/kernel/oom.sh", "agent/lab/vm/run-counted")));
        named.removeIf(path ->
                path.matches(".*/(target|NAME)\\b.*") || Files.exists(Repository.path(path.replaceFirst("\\.$", ""))));
        assertEquals(Set.of(), named);
    }

    private static boolean isSource(Path file) {
        String name = file.getFileName().toString();
        return Files.isRegularFile(file)
                && !file.startsWith(Lab.DIRECTORY.resolve("target"))
                && !name.equals("ScriptsTest.java")
                && name.matches("[\\w-]+(\\.java|\\.sh)?");
    }
}
