package io.kubepods.oom;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.podPath;
import static io.kubepods.PlainNode.uid;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.kubepods.oom.incident.OomIncident;
import io.kubepods.sampler.NodeScenario;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A container that is killed before the API has named it gets its name everywhere once the API knows it. */
class OomNamesTest extends NodeScenario {
    private static final String LIMIT = "20971520";
    private static final String ID = "000000000003";

    @BeforeEach
    void makeNode() {
        oom.twoContainers();
    }

    private void nameContainer() {
        node.name(uid(1), "shop-0", Map.of(id(1), "api", id(2), "log", id(3), "init"));
        oom.tick();
    }

    private static List<String> containers(List<OomIncident> incidents) {
        return incidents.stream().map(OomIncident::container).toList();
    }

    @Test
    void renamesTheIncident() {
        oom.killUnnamed(1, 3);
        assertEquals(List.of(ID), containers(node.sampler.ooms()));
        nameContainer();
        assertEquals(List.of("init"), containers(node.sampler.ooms()));
    }

    @Test
    void newIncidentWaitsForTheName() {
        oom.killUnnamed(1, 3);
        assertEquals(List.of(), oom.drainUnreported());
        nameContainer();
        assertEquals(List.of("init"), containers(oom.drainUnreported()));
        assertEquals(List.of(), oom.drainUnreported());
    }

    @Test
    void newIncidentIsReportedWithoutANameAfterThirtySeconds() {
        oom.killUnnamed(1, 3);
        oom.ticks(30);
        assertEquals(List.of(ID), containers(oom.drainUnreported()));
        oom.killUnnamed(1, 4);
        assertEquals(List.of("000000000004"), containers(OomNode.incidents(node.sampler.finish())));
    }

    /** Otherwise the kill would increase two series. */
    @Test
    void doesNotCountTheKillUnderTheId() {
        oom.killUnnamed(1, 3);
        assertEquals("0", oom.shown("shop-0/" + ID));
        nameContainer();
        assertEquals("2 container_limit=1", oom.shown("shop-0/init"));
        assertNull(oom.shown("shop-0/" + ID));
        assertEquals("0", oom.shown("shop-0"));
    }

    @Test
    void nameArrivesAfterARestartOfTheAgent() {
        oom.killUnnamed(1, 3);
        oom.restart();
        oom.tick();
        nameContainer();
        assertEquals(List.of("init"), containers(node.sampler.ooms()));
        assertEquals("2 container_limit=1", oom.shown("shop-0/init"));
        oom.restart();
        node.pods.clear();
        oom.tick();
        assertEquals(List.of("init"), containers(node.sampler.ooms()));
    }

    @Test
    void podWithoutAName() {
        oom.container(2, 5, "max", LIMIT);
        oom.tick();
        oom.killAndSettle(containerPath(2, 5));
        assertEquals("", node.sampler.ooms().getFirst().namespace());
        node.name(uid(2), "cart-0", Map.of(id(5), "cart"));
        oom.tick();
        OomIncident named = node.sampler.ooms().getFirst();
        assertEquals("shop/cart-0/cart", named.namespace() + "/" + named.pod() + "/" + named.container());
    }

    @Test
    void podAndContainerAreNamedAfterTheContainerWasRemoved() {
        oom.container(2, 6, "max", LIMIT);
        oom.killUnnamed(2, 5);
        oom.remove(containerPath(2, 5));
        oom.settle();
        node.name(uid(2), "cart-0", Map.of(id(5), "cart", id(6), "log"));
        oom.settle();
        assertEquals("2 container_limit=1", oom.shown("cart-0/cart"));
    }

    @Test
    void podIsNamedAfterItWasDeleted() {
        oom.killUnnamed(2, 5);
        oom.remove(podPath(2));
        oom.settle();
        node.name(uid(2), "cart-0", Map.of(id(5), "cart"));
        oom.settle();
        assertEquals("2 container_limit=1", oom.shown("cart-0/cart"));
    }

    /** The API keeps only two ids of a container, so in a crash loop it never shows some of them. */
    @Test
    void unknownIdBelongsToThePodsOnlyContainer() {
        node.onlyContainer(uid(2), "cart-0", id(9), "cart");
        oom.killUnnamed(2, 5);
        assertEquals(List.of("cart"), containers(oom.drainUnreported()));
        assertEquals("2 container_limit=1", oom.shown("cart-0/cart"));
    }

    /** The container's limit equals the pod's, which the kernel charges first. */
    @Test
    void killedBeforeItsLimitWasRead() {
        oom.container(2, 5, LIMIT, "max"); // as it is before the runtime writes it
        node.onlyContainer(uid(2), "cart-0", id(5), "cart");
        oom.tick();
        oom.atLimitOf(podPath(2)).killsContainer(containerPath(2, 5));
        oom.remove(containerPath(2, 5));
        oom.settle();
        assertEquals("2 container_limit=1", oom.shown("cart-0/cart"));
    }

    /** The API has named the killed instance, but not yet the next one. */
    @Test
    void nextInstanceInACrashLoopIsNotAnotherContainer() {
        String first = oom.container(2, 5, LIMIT, LIMIT);
        node.name(uid(2), "cart-0", Map.of(id(5), "cart", id(9), "init"));
        oom.tick();
        oom.atLimitOf(podPath(2)).killsContainer(first);
        oom.remove(first);
        node.init(oom.container(2, 6, LIMIT, LIMIT), 306, "java");
        oom.settle();
        assertEquals("2 container_limit=1", oom.shown("cart-0/cart"));
    }
}
