package io.kubepods;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Checks the order of the packages within a module. The compiler checks the order of the modules. */
public final class Layers {
    private Layers() {}

    /** Returns the main classes of these modules, which are named by their directories. */
    public static JavaClasses classesOf(String... modules) {
        return new ClassFileImporter()
                .importPaths(Stream.of(modules)
                        .map(module -> Repository.path(module + "/target/classes"))
                        .toList());
    }

    /** @param layers all packages below io.kubepods. Each may use only those before it */
    public static void check(JavaClasses module, List<String> layers) {
        String[] all = layers.stream().map("io.kubepods."::concat).toArray(String[]::new);
        classes().should().resideInAnyPackage(all).check(module);
        for (int layer = 0; layer < all.length - 1; layer++) {
            noClasses()
                    .that()
                    .resideInAPackage(all[layer])
                    .should()
                    .dependOnClassesThat(resideInAnyPackage(Arrays.copyOfRange(all, layer + 1, all.length)))
                    .check(module);
        }
        slices().matching("io.kubepods.(*).(*)..").should().beFreeOfCycles().check(module);
    }
}
