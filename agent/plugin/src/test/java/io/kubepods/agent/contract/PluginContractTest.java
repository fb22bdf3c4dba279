package io.kubepods.agent.contract;

import io.kubepods.agent.Agent;
import io.kubepods.agent.support.Fixtures;
import io.kubepods.plugin.SimulatedCluster;
import io.kubepods.plugin.SimulatedCluster.Result;
import io.kubepods.plugin.advise.WorkloadAdvice;
import io.kubepods.plugin.answers.Explanation;
import io.kubepods.plugin.answers.Incidents;
import io.kubepods.plugin.answers.TopReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What scripts use of {@code kubectl kubepods}. The node oak has the demo, and the node elm has no running agent. */
@Tag("runs-once")
@Tag("long")
class PluginContractTest {
    private static final String SCRIPTS = "Scripts written for released versions rely on it.";
    private static Agent demo;
    private static SimulatedCluster cluster;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        demo = Agent.start(Fixtures.demoConfig());
        cluster = new SimulatedCluster(directory);
        cluster.addAgent("oak", demo.address().getPort(), "HTTP");
        cluster.addAgent("elm", Map.of()).putObject("status").put("phase", "Pending");
        String spec = "containers: [{name: cart}]";
        cluster.addPod("cart", "cart-7c9d8b6f5d-4xk2p", "oak", spec);
        cluster.addDeployment("cart", spec);
        cluster.addPod("lost", "lost-0", "elm", spec);
        cluster.addDeployment("lost", spec);
    }

    @AfterAll
    static void stop() {
        cluster.close();
        demo.close();
    }

    @Test
    void commandsAndFlags() throws IOException {
        Contract flags = new Contract("plugin-flags.txt", "The plugin no longer has: %s.", SCRIPTS);
        for (String command : List.of("", "explain", "top", "incidents", "advise", "open")) {
            CommandLineContractTest.offerFlags(
                    flags, command, cluster.run((command + " --help").strip()).out());
        }
        flags.check();
    }

    /** The help does not list all of kubectl's flags, so they are added by hand. The wrong format ends each call before any request. */
    @Test
    void hiddenFlags() throws IOException {
        Contract flags = new Contract("plugin-hidden-flags.txt", "The plugin no longer has: %s.", SCRIPTS);
        cluster.run("top -o patch --no-such-flag=true").has("Unknown option");
        flags.promised().stream()
                .filter(flag ->
                        !cluster.run("top -o patch " + flag + "=true").errors().contains("Unknown option"))
                .forEach(flags::offer);
        flags.check();
    }

    /** Each line of the file is an exit code and a command line that ends with it. New ones are added by hand. */
    @Test
    void exitCodes() throws IOException {
        Contract lines = new Contract("plugin-exit-codes.txt", "The plugin no longer exits with %s.", SCRIPTS);
        for (String line : lines.promised()) {
            String command = line.replaceFirst("\\d+ after ", "");
            Result result = run(command);
            lines.offer(result.code() + " after " + command);
        }
        lines.check();
    }

    /** The command line may begin with one environment variable. */
    private static Result run(String command) {
        if (!command.matches("[A-Z_]+=.*")) {
            return cluster.run(command);
        }
        String[] parts = command.split("[= ]", 3);
        cluster.environment.put(parts[0], parts[1]);
        try {
            return cluster.run(parts[2]);
        } finally {
            cluster.environment.remove(parts[0]);
        }
    }

    @Test
    void declaredJson() throws Exception {
        Contract fields = new Contract("plugin-json-declared.txt", "-o json no longer has the field %s.", SCRIPTS);
        DeclaredJson.offer(fields, "explain", Explanation.class);
        DeclaredJson.offer(fields, "top", TopReport.class);
        DeclaredJson.offer(fields, "incidents", Incidents.class);
        DeclaredJson.offer(fields, "advise", WorkloadAdvice.Report.class);
        fields.check();
    }

    /** Shows that each command prints the report of {@link #declaredJson}. */
    @Test
    void printedJson() throws IOException {
        Contract fields = new Contract("plugin-json.txt", "-o json no longer has the field %s.", SCRIPTS);
        Stream.of("explain deploy/cart", "top", "incidents", "advise")
                .forEach(command -> cluster.run(command + " -o json")
                        .json()
                        .propertyNames()
                        .forEach(name -> fields.offer(command + ": " + name)));
        fields.check();
    }
}
