package io.kubepods.agent.view;

import io.kubepods.model.Code;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What an agent says about itself in the headers of each JSON response. Clients decide by abilities, because builds between two releases have
 * the same number.
 *
 * <pre>
 * Kubepods-Version: 0.1.0
 * Kubepods-Abilities: gaps,needs,problems,terminations
 * </pre>
 */
public record AgentVersion(String number, Set<Ability> abilities) {
    private static final String NUMBER = "Kubepods-Version";
    private static final String ABILITIES = "Kubepods-Abilities";

    public enum Ability {
        /** It says so if an answer is incomplete. */
        GAPS,
        /** Its advice has a need only if it knows one, and lowers nothing after an hour. */
        NEEDS,
        /** Its reports have problems, and the reasons of its advice have codes. */
        PROBLEMS,
        /** It knows other ends than OOM kills. */
        TERMINATIONS
    }

    static Map<String, String> headers(String number) {
        String abilities =
                Stream.of(Ability.values()).map(each -> Code.of(each).text()).collect(Collectors.joining(","));
        return Map.of(NUMBER, number, ABILITIES, abilities);
    }

    /** @param header gives the value for a name, or "" */
    public static AgentVersion of(UnaryOperator<String> header) {
        return new AgentVersion(
                header.apply(NUMBER),
                Stream.of(header.apply(ABILITIES).split(",", -1))
                        .flatMap(name -> new Code<Ability>(name.strip()).in(Ability.class).stream())
                        .collect(Collectors.toSet()));
    }

    public boolean has(Ability ability) {
        return abilities.contains(ability);
    }
}
