package io.kubepods.agent.logging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class LayoutTest {
    private static String line(String message, @Nullable Throwable thrown) {
        return new LogLayout(Logging.Format.LOGFMT).doLayout(event(message, thrown));
    }

    private static LoggingEvent event(String message, @Nullable Throwable thrown) {
        Logger logger = new LoggerContext().getLogger("io.kubepods.linux.kernel.ErrorCounts");
        LoggingEvent event = new LoggingEvent("", logger, Level.WARN, message, thrown, null);
        event.setInstant(Instant.parse("2026-11-30T21:00:00Z"));
        return event;
    }

    @Test
    void inJsonItHasTheSameKeys() {
        String line = new LogLayout(Logging.Format.JSON).doLayout(event("a \"b\"\n", null));
        assertEquals(
                "{\"time\":\"2026-11-30T21:00:00Z\",\"level\":\"warn\",\"source\":\"ErrorCounts\",\"msg\":\"a \\\"b\\\"?\"}\n",
                line);
        assertTrue(new LogLayout(Logging.Format.JSON)
                .doLayout(event("failed", new IllegalStateException("on purpose")))
                .contains(",\"err\":\"java.lang.IllegalStateException: on purpose\\n"));
    }

    @Test
    void isOneLineHoweverTheMessageLooks() {
        assertEquals(
                "time=2026-11-30T21:00:00Z level=warn source=ErrorCounts msg=\"a \\\"b\\\"?\\\\ ?[0m ä\"\n",
                line("a \"b\"\n\\ \u001b[0m ä", null));
    }

    @ParameterizedTest
    @EnumSource(Logging.Format.class)
    void replacesUnsafeCharacters(Logging.Format format) {
        String name = "a\033\r\233" + (char) 0x202e + "z";
        String line = new LogLayout(format).doLayout(event("killed " + name, new IllegalStateException(name)));
        assertTrue(line.contains("killed a????z") && line.contains("Exception: a????z\\n"), line);
    }

    @Test
    void hasTheStackTraceInTheSameLine() {
        String line = line("failed", new IllegalStateException("on purpose"));
        assertEquals(1, line.lines().count());
        assertTrue(line.contains("err=\"java.lang.IllegalStateException: on purpose\\n"), line);
    }
}
