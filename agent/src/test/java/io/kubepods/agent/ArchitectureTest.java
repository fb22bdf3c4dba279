package io.kubepods.agent;

import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasReturnType.Predicates.rawReturnType;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the dependencies between the packages of both modules. */
@Tag("any-jdk")
class ArchitectureTest {
    private static final JavaClasses OURS = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .withImportOption(location -> !location.contains("/core/testing/"))
            .withImportOption(location -> !location.contains("/dashboards/"))
            .importPackages("io.kubepods");

    @Test
    void arrowsGoOneWay() {
        layeredArchitecture()
                .consideringOnlyDependenciesInLayers()
                .layer("kernel")
                .definedBy("io.kubepods.kernel")
                .layer("kubelet")
                .definedBy("io.kubepods.kubelet")
                .layer("storage")
                .definedBy("io.kubepods.storage")
                .layer("cgroup")
                .definedBy("io.kubepods.cgroup")
                .layer("node")
                .definedBy(
                        "io.kubepods.advice",
                        "io.kubepods.usage",
                        "io.kubepods.sizing",
                        "io.kubepods.diagnosis..",
                        "io.kubepods.reporter",
                        "io.kubepods.procfs",
                        "io.kubepods.throttling",
                        "io.kubepods.history",
                        "io.kubepods.growth",
                        "io.kubepods.termination",
                        "io.kubepods.audit",
                        "io.kubepods.node",
                        "io.kubepods.oom..",
                        "io.kubepods.report",
                        "io.kubepods.sampler")
                .layer("kube")
                .definedBy("io.kubepods.agent.kube")
                .layer("pods")
                .definedBy("io.kubepods.agent.pods")
                .layer("events")
                .definedBy("io.kubepods.agent.events")
                .layer("metrics")
                .definedBy("io.kubepods.agent.metrics")
                .layer("http")
                .definedBy("io.kubepods.agent.http")
                .layer("access")
                .definedBy("io.kubepods.agent.access")
                .layer("pem")
                .definedBy("io.kubepods.agent.pem")
                .layer("exposition")
                .definedBy("io.kubepods.agent.exposition")
                .layer("logging")
                .definedBy("io.kubepods.agent.logging")
                .layer("view")
                .definedBy("io.kubepods.agent.view")
                .layer("demo")
                .definedBy("io.kubepods.agent.demo")
                .layer("client")
                .definedBy("io.kubepods.agent.client")
                .layer("objects")
                .definedBy("io.kubepods.agent.plugin.objects")
                .layer("evidence")
                .definedBy("io.kubepods.agent.plugin.evidence")
                .layer("cluster")
                .definedBy("io.kubepods.agent.plugin.cluster")
                .layer("answers")
                .definedBy("io.kubepods.agent.plugin.answers")
                .layer("workloads")
                .definedBy("io.kubepods.agent.plugin.workloads")
                .layer("plugin")
                .definedBy("io.kubepods.agent.plugin")
                .layer("cli")
                .definedBy("io.kubepods.agent.cli")
                .layer("agent")
                .definedBy("io.kubepods.agent")
                .whereLayer("kernel")
                .mayNotAccessAnyLayer()
                .whereLayer("kubelet")
                .mayNotAccessAnyLayer()
                .whereLayer("cgroup")
                .mayOnlyAccessLayers("kernel", "kubelet")
                .whereLayer("storage")
                .mayOnlyAccessLayers("kubelet")
                .whereLayer("node")
                .mayOnlyAccessLayers("storage", "cgroup", "kernel", "kubelet")
                .whereLayer("kube")
                .mayOnlyAccessLayers("pem")
                .whereLayer("pods")
                .mayOnlyAccessLayers("kube", "storage", "kubelet")
                .whereLayer("events")
                .mayOnlyAccessLayers("pods", "node", "storage", "kubelet")
                .whereLayer("metrics")
                .mayOnlyAccessLayers("exposition", "node", "cgroup", "kernel", "kubelet")
                .whereLayer("http")
                .mayNotAccessAnyLayer()
                .whereLayer("access")
                .mayOnlyAccessLayers("http", "kube", "pem")
                .whereLayer("pem")
                .mayNotAccessAnyLayer()
                .whereLayer("exposition")
                .mayOnlyAccessLayers("http", "node", "cgroup", "kernel", "kubelet")
                .whereLayer("logging")
                .mayNotAccessAnyLayer()
                .whereLayer("view")
                .mayOnlyAccessLayers("http", "node", "cgroup", "kernel", "kubelet")
                .whereLayer("demo")
                .mayOnlyAccessLayers("kubelet")
                .whereLayer("client")
                .mayOnlyAccessLayers("http", "kube", "view", "node")
                .whereLayer("objects")
                .mayOnlyAccessLayers("kube", "pods", "node", "kubelet")
                .whereLayer("evidence")
                .mayOnlyAccessLayers("objects", "kube", "pods", "view", "node", "kubelet")
                .whereLayer("cluster")
                .mayOnlyAccessLayers("evidence", "objects", "client", "kube", "pods", "view", "node", "kubelet")
                .whereLayer("answers")
                .mayOnlyAccessLayers("cluster", "evidence", "objects", "kube", "view", "node", "kubelet")
                .whereLayer("workloads")
                .mayOnlyAccessLayers("cluster", "client", "kube", "pods", "view", "node", "kubelet")
                .whereLayer("plugin")
                .mayOnlyAccessLayers(
                        "workloads",
                        "answers",
                        "cluster",
                        "evidence",
                        "objects",
                        "client",
                        "kube",
                        "view",
                        "logging",
                        "cli",
                        "node",
                        "kubelet")
                .whereLayer("plugin")
                .mayNotBeAccessedByAnyLayer()
                .whereLayer("cli")
                .mayOnlyBeAccessedByLayers("agent", "plugin")
                .whereLayer("agent")
                .mayNotBeAccessedByAnyLayer()
                .check(OURS);
    }

    @Test
    void thePluginJudgesWithoutRequestsAndClocks() {
        noClasses()
                .that()
                .resideInAnyPackage("..plugin.answers", "..plugin.evidence", "..plugin.objects")
                .should()
                .dependOnClassesThat(nameMatching(
                        "(io.kubepods|java.time).*\\.(Cluster|ObjectSource|Agents|Collector|InstantSource)"))
                .check(OURS);
        noClasses()
                .that()
                .resideInAPackage("..plugin..")
                .should()
                .callMethod(Instant.class, "now")
                .check(OURS);
    }

    /** The launcher decides by these classes what to archive. */
    @Test
    void theLauncherNamesClassesThatExist() throws IOException {
        List<String> names = Pattern.compile("loaded (\\w+(/\\w+)+)")
                .matcher(Files.readString(Path.of("../deploy/kubectl-kubepods")))
                .results()
                .map(found -> "io.kubepods." + found.group(1).replace('/', '.'))
                .toList();
        assertEquals(3, names.size());
        names.forEach(name -> assertTrue(OURS.contain(name), name));
    }

    @Test
    void viewsAndCommandsUseNoJsonTrees() {
        String trees = ".*\\.jackson\\..*Node(Factory)?";
        noClasses()
                .that()
                .resideInAnyPackage("io.kubepods.agent.view..", "io.kubepods.agent.cli..")
                .should()
                .dependOnClassesThat(nameMatching(trees))
                .orShould()
                .callMethodWhere(target(rawReturnType(nameMatching(trees))))
                .check(OURS);
    }
}
