package io.kubepods;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the dependencies between core's packages and on libraries. Only the listed ones are allowed. */
@Tag("any-jdk")
class ArchitectureTest {
    private static final JavaClasses CORE = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .withImportOption(location -> !location.contains("/core/testing/"))
            .importPackages("io.kubepods");

    @Test
    void coreHasClasses() {
        assertTrue(CORE.contain("io.kubepods.kernel.PosixFiles"));
        assertTrue(CORE.contain("io.kubepods.cgroup.CgroupTree"));
        assertTrue(CORE.contain("io.kubepods.sampler.NodeSampler"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '>',
            value = {
                "kernel     > ''",
                "fairness   > ''",
                "json       > ''",
                "cgroup     > fairness kernel kubelet",
                "procfs     > kernel cgroup",
                "host       > fairness kernel cgroup procfs",
                "runtime    > ''",
                "kubelet    > runtime",
                "history    > json cgroup",
                "growth     > ''",
                "storage    > kubelet",
                "throttling > cgroup",
                "advice     > cgroup procfs kubelet",
                "usage      > cgroup procfs kubelet advice",
                "audit      > cgroup procfs kubelet",
                "limits     > kernel cgroup procfs",
                "node       > runtime host growth storage history kernel cgroup procfs kubelet throttling advice usage audit limits",
                "processes  > runtime kernel cgroup procfs history usage node",
                "oom.log    > kernel cgroup",
                "oom        > fairness kernel cgroup procfs kubelet node",
                "termination > runtime host growth fairness cgroup kubelet history throttling node oom limits",
                "report     > json fairness history termination cgroup procfs kubelet throttling advice audit node oom diagnosis",
                "sizing     > runtime growth fairness cgroup procfs kubelet advice usage node oom",
                "diagnosis  > runtime host growth storage json cgroup procfs kubelet history audit node oom termination limits",
                "reporter   > runtime host growth storage json fairness history termination cgroup procfs kubelet throttling advice usage audit node oom diagnosis report limits",
                "sampler    > processes growth storage fairness termination kernel cgroup procfs kubelet node oom sizing diagnosis report reporter",
            })
    void arrows(String from, String to) {
        String[] allowed = Arrays.stream((from + " " + to).trim().split(" +", -1))
                .map(name -> "io.kubepods." + name + "..")
                .toArray(String[]::new);
        noClasses()
                .that()
                .resideInAPackage("io.kubepods." + from + "..")
                .should()
                .dependOnClassesThat(resideInAnyPackage("io.kubepods..").and(not(resideInAnyPackage(allowed))))
                .allowEmptyShould(true)
                .check(CORE);
    }

    @Test
    void everyClassIsInOneOfThosePackages() {
        classes()
                .should()
                .resideInAnyPackage(Stream.of(
                                "kernel",
                                "fairness",
                                "json",
                                "cgroup",
                                "procfs",
                                "host",
                                "kubelet",
                                "throttling",
                                "history",
                                "growth",
                                "storage",
                                "termination",
                                "advice",
                                "usage",
                                "sizing",
                                "diagnosis",
                                "reporter",
                                "audit",
                                "limits",
                                "node",
                                "oom",
                                "report",
                                "runtime",
                                "processes",
                                "sampler")
                        .map(name -> "io.kubepods." + name + "..")
                        .toArray(String[]::new))
                .check(CORE);
    }

    @Test
    void noCycles() {
        slices().matching("io.kubepods.(*)..").should().beFreeOfCycles().check(CORE);
    }

    @Test
    void coreStandsOnTheJdkJnaSlf4jAndJspecify() {
        classes()
                .should()
                .onlyDependOnClassesThat(resideInAnyPackage(
                        "io.kubepods..", "java..", "com.sun.jna..", "org.slf4j..", "org.jspecify.annotations.."))
                .check(CORE);
    }

    /** The JDK also has an HTTP client. */
    @Test
    void coreSpeaksToNobody() {
        noClasses()
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("java.net..")
                .check(CORE);
    }

    @Test
    void onlyTheKernelPackageCallsTheCLibrary() {
        noClasses()
                .that()
                .resideOutsideOfPackage("io.kubepods.kernel..")
                .should()
                .dependOnClassesThat(resideInAnyPackage("com.sun.jna..").or(simpleName("Libc")))
                .check(CORE);
    }

    @Test
    void reportsDoNoIo() {
        noClasses()
                .that()
                .resideInAnyPackage("io.kubepods.report..", "io.kubepods.reporter..", "io.kubepods.diagnosis..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("java.io..", "java.nio..", "org.slf4j..", "io.kubepods.kernel..")
                .orShould()
                .dependOnClassesThat()
                .haveNameMatching(".*(Reader|Sampler|CgroupTree|CgroupRoot)|java\\.lang\\.(System|Runtime|Process.*)")
                .check(CORE);
    }
}
