package io.kubepods.agent.client;

import io.kubepods.agent.client.HttpExchange.Reply;
import io.kubepods.agent.view.AgentVersion;
import io.kubepods.agent.view.ReportJson;
import java.io.IOException;
import java.util.Optional;
import tools.jackson.core.JacksonException;

/**
 * A report, and the version of the agent that gave it.
 *
 * @param report empty for the status 404
 */
public record AgentAnswer<T extends Record>(Optional<T> report, AgentVersion agent) {
    public static <T extends Record> AgentAnswer<T> read(Reply reply, Class<T> type) throws IOException {
        AgentVersion agent = AgentVersion.of(name -> reply.headers().get(name, ""));
        try {
            boolean isFound = reply.status() != 404;
            if (agent.number().isEmpty()) {
                return isFound ? ReleasedAgents.read(reply.body(), type) : ReleasedAgents.notFound(type);
            }
            return new AgentAnswer<>(Optional.ofNullable(isFound ? ReportJson.read(reply.body(), type) : null), agent);
        } catch (JacksonException e) {
            String version = agent.number().isEmpty() ? "" : " of version " + agent.number();
            throw new IOException(
                    "cannot read the report of the agent" + version + "; upgrade this program if the agent is newer",
                    e);
        }
    }

    public T required() throws IOException {
        return report.orElseThrow(() -> new IOException("the agent does not have this report; upgrade it"));
    }
}
