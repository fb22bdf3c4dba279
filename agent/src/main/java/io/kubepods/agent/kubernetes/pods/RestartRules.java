package io.kubepods.agent.kubernetes.pods;

import static io.kubepods.agent.kubernetes.kube.JsonFilter.list;
import static io.kubepods.agent.kubernetes.kube.JsonFilter.object;
import static io.kubepods.agent.kubernetes.kube.JsonFilter.value;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.find;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.agent.kubernetes.kube.JsonFilter;
import io.kubepods.model.kubelet.ContainerExit;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.BinaryNode;
import tools.jackson.databind.node.MissingNode;

/** A container's {@code restartPolicyRules}. They are applied while the pod is read, and are not kept. */
final class RestartRules {
    private static final int MAX_EXIT_CODE = 255;

    static final JsonFilter FIELDS = list(
            object().with(value(PodLimits.WORD), "action")
                    .with(
                            object().with(value(PodLimits.WORD), "operator").with(RestartRules::readCodes, "values"),
                            "exitCodes"),
            PodLimits.RESTART_RULES);

    private RestartRules() {}

    /** Reads a list of exit codes into a binary node, with one bit for each code. */
    private static JsonNode readCodes(JsonParser parser) {
        if (parser.currentToken() != JsonToken.START_ARRAY) {
            parser.skipChildren();
            return MissingNode.getInstance();
        }
        JsonFilter number = value(PodLimits.WORD);
        BitSet codes = new BitSet();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            int code = number.read(parser).asInt(-1);
            if (code >= 0 && code <= MAX_EXIT_CODE) {
                codes.set(code);
            }
        }
        return BinaryNode.valueOf(codes.toByteArray());
    }

    /** Returns the action of the first rule that matches (FindMatchingContainerRestartRule of pkg/api/v1/pod/util.go, 1.37). */
    static @Nullable String action(JsonNode container, int code) {
        for (JsonNode rule : container.path("restartPolicyRules")) {
            JsonNode exitCodes = rule.path("exitCodes");
            boolean isListed = code >= 0
                    && exitCodes.path("values") instanceof BinaryNode bits
                    && BitSet.valueOf(bits.binaryValue()).get(code);
            if (text(exitCodes, "operator").equals(isListed ? "In" : "NotIn")) {
                return text(rule, "action");
            }
        }
        return null;
    }

    static boolean canRestartAll(JsonNode container) {
        return !find(container, "restartPolicyRules", "action", ContainerExit.RESTART_ALL)
                .isMissingNode();
    }
}
