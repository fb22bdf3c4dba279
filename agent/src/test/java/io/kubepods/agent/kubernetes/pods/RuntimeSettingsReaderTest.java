package io.kubepods.agent.kubernetes.pods;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.kubepods.model.kubelet.ContainerSpec;
import io.kubepods.model.runtime.Heap;
import io.kubepods.model.runtime.RuntimeFacts;
import io.kubepods.model.runtime.RuntimeState;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** The heap that a container's spec shows, under a memory limit of 1Gi. */
class RuntimeSettingsReaderTest {
    private static ContainerSpec container(String fields) {
        String pod = "spec: {containers: [{name: a, resources: {limits: {memory: 1Gi, cpu: 1500m}}, " + fields + "}]}";
        return PodSpecReader.read(YAMLMapper.shared().readTree(pod), false).container("a");
    }

    private static String heap(String fields) {
        RuntimeFacts facts = RuntimeState.ofSpec(container(fields).runtime(), 1L << 30);
        Heap heap = facts == null ? null : facts.heap();
        return facts == null || heap == null
                ? "unknown"
                : facts.name() + " " + (heap.bytes() >> 20) + (heap.isFixed() ? " fixed" : "");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            JVM 2048 fixed    | command: [java, -Xmx2g, -jar, app.jar]
            JVM 64 fixed      | command: [/opt/jdk/bin/java], args: [-cp, 'lib/*', -Xmx2G, '-XX:MaxHeapSize=65536k', Main]
            JVM 300 fixed     | args: [-Xmx300m, -jar, app.jar]
            JVM 300 fixed     | command: [java, -jar, -Xmx300m, app.jar]
            unknown           | command: [java, -jar, app.jar, -Xmx2g]
            unknown           | command: [java, -m, app/Main, -Xmx2g]
            unknown           | command: [echo, -Xmx2g]
            unknown           | command: [java, -Xmx2g, '@options', Main]
            JVM 2048 fixed    | command: [java, '@options', -Xmx2g, Main]
            JVM 2048 fixed    | command: [sh, -c, 'java -Xmx2g -cp $CLASSPATH Main']
            unknown           | command: [java, -Xmx300m, Main], env: [{name: _JAVA_OPTIONS, value: '-XX:InitialHeapSize=400m'}]
            unknown           | command: [java, -Xmn600m, '-XX:MaxRAMPercentage=50', Main]
            unknown           | command: [java, -Xmx0, Main]
            unknown           | command: [java, -Xmx99999999999999999999g, Main]
            JVM 921           | command: [java, '-XX:MaxRAMPercentage=90.0', Main]
            JVM 512           | command: [java, '-XX:MaxRAMFraction=2', Main]
            JVM 100 fixed     | command: [java, -Xmx100m, '-XX:MaxRAMPercentage=90', Main]
            unknown           | command: [java, '-XX:MaxRAM=512m', '-XX:MaxRAMPercentage=90', Main]
            unknown           | command: [java, -Xms1g, '-XX:MaxRAMPercentage=10', Main]
            JVM 200 fixed     | env: [{name: JAVA_TOOL_OPTIONS, value: '-Da=b -Xmx200m'}]
            JVM 300 fixed     | command: [java, -Xmx300m, Main], env: [{name: JAVA_TOOL_OPTIONS, value: -Xmx200m}]
            JVM 200 fixed     | command: [java, -Xmx300m, Main], env: [{name: _JAVA_OPTIONS, value: -Xmx200m}]
            JVM 200 fixed     | env: [{name: KAFKA_HEAP_OPTS, value: '-Xms200m -Xmx200m'}]
            unknown           | command: [java, Main], env: [{name: JAVA_OPTS, value: -Xmx200m}]
            JVM 200 fixed     | command: [sh, -c, 'cd /app; exec java ${JAVA_OPTS} Main'], env: [{name: JAVA_OPTS, value: -Xmx200m}]
            JVM 200 fixed     | command: [java, '-Xmx$(HEAP)', Main], env: [{name: HEAP, value: 200m}]
            unknown           | command: [java, '-Xmx$(HEAP)', Main], env: [{name: HEAP, valueFrom: {secretKeyRef: {name: a, key: b}}}]
            unknown           | command: [sh, -c, 'java -Xmx2g $MORE Main']
            JVM 1024          | command: [java, '-Xmx$(L)m', Main], env: [{name: L, valueFrom: {resourceFieldRef: {resource: limits.memory, divisor: 1Mi}}}]
            Node.js 900 fixed | command: [node, -r, tracing, '--max_old_space_size=900', app.js]
            Node.js 900 fixed | env: [{name: NODE_OPTIONS, value: '--max-old-space-size=900'}]
            Node.js 512       | env: [{name: NODE_OPTIONS, value: '--max-old-space-size-percentage=50 --max-old-space-size=900'}]
            .NET 200 fixed    | env: [{name: DOTNET_GCHeapHardLimit, value: '0xC800000'}]
            .NET 768          | env: [{name: DOTNET_GCHeapHardLimitPercent, value: 4B}]
            Go 900 fixed      | env: [{name: GOMEMLIMIT, value: 900MiB}]
            Go 1024           | env: [{name: GOMEMLIMIT, valueFrom: {resourceFieldRef: {resource: limits.memory, divisor: '0'}}}]
            unknown           | env: [{name: GOMEMLIMIT, value: 'off'}]
            unknown           | env: [{name: GOMEMLIMIT, valueFrom: {resourceFieldRef: {containerName: b, resource: limits.memory}}}]
            """)
    void readsTheHeap(String expected, String fields) {
        assertEquals(expected, heap(fields));
    }

    @Test
    void keepsNoText() {
        String fields =
                "command: [java, -Dkey=hunter2, -Xmx1g, Main], env: [{name: JAVA_TOOL_OPTIONS, value: -Dk=hunter2}]";
        assertFalse(container(fields).toString().contains("hunter2"));
    }

    @Test
    void anOptionBeyondTheLimitsMayOverrideTheOthers() {
        assertEquals("unknown", heap("command: [java, -Xmx2g, -D" + "x".repeat(5_000) + ", -Xmx1g, Main]"));
        String doubling = IntStream.range(1, 40)
                .mapToObj(i -> "{name: HEAP%d, value: '$(HEAP%d)$(HEAP%2$d)'}".formatted(i, i - 1))
                .collect(Collectors.joining(","));
        assertEquals(
                "unknown",
                heap("command: [java, -Xmx2g, '$(HEAP39)', Main], env: [{name: HEAP0, value: '-Da '}, " + doubling
                        + "]"));
    }
}
