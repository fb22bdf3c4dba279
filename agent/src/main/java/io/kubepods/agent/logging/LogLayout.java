package io.kubepods.agent.logging;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.LayoutBase;
import io.kubepods.agent.text.SafeText;
import java.util.Locale;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes each event as one line, in the format of node_exporter or as a JSON object with the same fields:
 *
 * <pre>
 * time=2026-11-30T21:00:00.000Z level=warn source=ErrorCounts msg="/sys/fs/cgroup/…/memory.stat: EIO."
 * </pre>
 */
final class LogLayout extends LayoutBase<ILoggingEvent> {
    private final Logging.Format format;

    LogLayout(Logging.Format format) {
        this.format = format;
    }

    @Override
    public String doLayout(ILoggingEvent event) {
        String logger = event.getLoggerName();
        String time = event.getInstant().toString();
        String level = event.getLevel().toString().toLowerCase(Locale.ROOT);
        String source = logger.substring(logger.lastIndexOf('.') + 1);
        String message = SafeText.of(String.valueOf(event.getFormattedMessage()));
        String error = event.getThrowableProxy() == null
                ? ""
                : SafeText.ofLines(ThrowableProxyUtil.asString(event.getThrowableProxy()));
        if (format == Logging.Format.LOGFMT) {
            return "time=" + time + " level=" + level + " source=" + source + " msg=" + quoted(message)
                    + (error.isEmpty() ? "" : " err=" + quoted(error)) + "\n";
        }
        ObjectNode line = JsonMapper.shared().createObjectNode();
        line.put("time", time).put("level", level).put("source", source).put("msg", message);
        if (!error.isEmpty()) {
            line.put("err", error);
        }
        return JsonMapper.shared().writeValueAsString(line) + "\n";
    }

    private static String quoted(String text) {
        String escaped = text.replace("\\", "\\\\").replace("\"", "\\\"");
        return '"' + escaped.replace("\n", "\\n").replace("\t", "\\t") + '"';
    }
}
