package io.kubepods.measure.node;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.podPath;
import static io.kubepods.PlainNode.uid;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.sampler.NodeScenario;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ShownPodsTest extends NodeScenario {
    /** Each pod has two names in its life: first its uid, and then the name from the API. */
    @Test
    void keepsOnlyTheCurrentNamesOfExistingPods() throws IllegalAccessException {
        for (int pod = 1; pod <= 3; pod++) {
            node.cgroup(containerPath(pod, pod));
            node.tick();
            node.name(uid(pod), "job-" + pod, Map.of(id(pod), "main"));
            node.tick();
        }
        node.remove(podPath(1));
        node.remove(podPath(2));
        node.tick();

        ShownPods shown = fieldsOf(node.sample(model -> model), ShownPods.class).getFirst();
        assertEquals("[shop/job-3]", shown.pods().toString());
        assertEquals(
                List.of(1, 1),
                fieldsOf(shown, Map.class).stream().map(map -> map.size()).toList());
    }

    /** No method shows a leaked name, so the test reads the fields. */
    private static <T> List<T> fieldsOf(Object owner, Class<T> type) throws IllegalAccessException {
        List<T> values = new ArrayList<>();
        for (Field field : owner.getClass().getDeclaredFields()) {
            if (type.isAssignableFrom(field.getType())) {
                field.setAccessible(true);
                values.add(type.cast(field.get(owner)));
            }
        }
        return values;
    }
}
