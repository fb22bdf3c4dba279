package io.kubepods.agent.client;

import io.kubepods.agent.view.AgentVersion;
import io.kubepods.agent.view.AgentVersion.Ability;
import io.kubepods.agent.view.ReportJson;
import io.kubepods.report.AdviceReport;
import io.kubepods.report.IncidentReport;
import io.kubepods.report.NodeReport;
import io.kubepods.report.PodReport;
import io.kubepods.report.TerminationReport;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads the agents that send no version: the commits 7c3463d, 64de99bd and 493012cb. Only this class infers abilities from a report, and adds
 * the fields that clients rely on. If a report does not show its release, the difference does not matter for it.
 */
final class ReleasedAgents {
    private static final AgentVersion FIRST_TWO = new AgentVersion("", Set.of());
    private static final AgentVersion THIRD =
            new AgentVersion("", Set.of(Ability.GAPS, Ability.NEEDS, Ability.TERMINATIONS));

    /** The reasons by which a client decides something, in the words of the releases. */
    private static final Map<String, String> REASON_CODES = Map.of(
            "no advice, because it was not observed long enough", "not_observed",
            "no advice, because the agent did not see its start", "start_not_seen",
            "it needs more, but the node is too small", "node_size");

    private ReleasedAgents() {}

    static <T extends Record> AgentAnswer<T> notFound(Class<T> type) {
        return new AgentAnswer<>(Optional.empty(), type == TerminationReport.class ? FIRST_TWO : THIRD);
    }

    static <T extends Record> AgentAnswer<T> read(String body, Class<T> type) {
        // A second pass over the reports of many nodes would take seconds.
        boolean isComplete = type == NodeReport.class && body.contains("\"running\"");
        if (isComplete || !(JsonMapper.shared().readTree(body) instanceof ObjectNode report)) {
            return new AgentAnswer<>(Optional.ofNullable(ReportJson.read(body, type)), THIRD);
        }
        AgentVersion agent = THIRD;
        if (type == NodeReport.class) {
            agent = upgradeNode(report);
        } else if (type == PodReport.class) {
            agent = upgradePod(report);
        } else if (type == AdviceReport.class) {
            agent = upgradeAdvice(report);
        } else if (type == IncidentReport.class) {
            report.path("incidents").forEach(ReleasedAgents::addSentence);
        }
        return new AgentAnswer<>(Optional.of(ReportJson.read(report.toString(), type)), agent);
    }

    /** The first release shows only running containers. A report without any may be from either of the first two. */
    private static AgentVersion upgradeNode(ObjectNode node) {
        node.path("containers").forEach(container -> container.asObject().put("running", true));
        return FIRST_TWO;
    }

    private static AgentVersion upgradePod(ObjectNode pod) {
        if (pod.has("problems")) {
            return THIRD;
        }
        ArrayNode notChecked = pod.withArrayProperty("notChecked");
        if (!pod.path("history").isEmpty() || pod.path("containers").isEmpty()) {
            notChecked.add("what only a newer agent checks (upgrade the agent)");
            return THIRD;
        }
        boolean isOfFirst = pod.remove("recommended") == null; // the second lowers values after an hour
        notChecked.add(
                isOfFirst
                        ? "throttling, ends and recommended resources (this older agent has some of them in top and incidents)"
                        : "other terminations than OOM kills, and recommended resources (this older agent may get them wrong)");
        return FIRST_TWO;
    }

    private static AgentVersion upgradeAdvice(ObjectNode advice) {
        for (JsonNode setting : advice.findParents("reason")) {
            String code = REASON_CODES.get(setting.path("reason").asString(""));
            if (code != null) {
                setting.asObject().put("reasonCode", code);
            }
        }
        return advice.path("containers").valueStream().anyMatch(ReleasedAgents::isOfSecond) ? FIRST_TWO : THIRD;
    }

    /** It reports no observed time, and gives the current value as the need if it knows none. */
    private static boolean isOfSecond(JsonNode container) {
        return !container.has("observedMinutes")
                && container.path("settings").valueStream().allMatch(setting -> setting.has("need"));
    }

    /** The first release has none. */
    private static void addSentence(JsonNode incident) {
        if (!incident.has("sentence")) {
            incident.asObject()
                    .put(
                            "sentence",
                            "OOM kill with the cause " + incident.path("cause").asString("unknown") + ".");
        }
    }
}
