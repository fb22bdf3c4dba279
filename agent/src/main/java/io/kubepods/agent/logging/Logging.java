package io.kubepods.agent.logging;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import java.nio.charset.StandardCharsets;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Configures logging to stderr. */
public final class Logging {
    public enum Format {
        LOGFMT,
        JSON
    }

    private static final String APPENDER_NAME = "stderr";

    private Logging() {}

    /** Replaces the logging configuration. The level applies to the agent's own loggers. */
    public static void configure(Level level, Format format) {
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        context.reset();
        ConsoleAppender<ILoggingEvent> stderr = new ConsoleAppender<>();
        stderr.setContext(context);
        stderr.setName(APPENDER_NAME);
        stderr.setTarget("System.err");
        LayoutWrappingEncoder<ILoggingEvent> encoder = new LayoutWrappingEncoder<>();
        encoder.setLayout(new LogLayout(format));
        encoder.setCharset(StandardCharsets.UTF_8);
        stderr.setEncoder(encoder);
        stderr.start();
        Logger root = root();
        root.addAppender(stderr);
        // Libraries log only warnings and errors.
        root.setLevel(level == Level.ERROR ? ch.qos.logback.classic.Level.ERROR : ch.qos.logback.classic.Level.WARN);
        // Without a hardware address, as on a host with only loopback, Netty warns and uses random bytes for its
        // channel ids. That is harmless.
        context.getLogger("io.netty.util.internal.MacAddressUtil").setLevel(ch.qos.logback.classic.Level.ERROR);
        context.getLogger("io.kubepods").setLevel(ch.qos.logback.classic.Level.convertAnSLF4JLevel(level));
    }

    /** Makes logging never wait for stderr. Call after {@link #configure}, and call {@link #flush} before exiting. */
    public static void neverBlock() {
        Logger root = root();
        QueuedAppender queue = new QueuedAppender(root.getLoggerContext(), root.getAppender(APPENDER_NAME));
        root.detachAppender(APPENDER_NAME);
        root.addAppender(queue);
    }

    /** Waits up to a second until the queued lines are written, and stops logging. Later lines are lost. */
    public static void flush() {
        root().detachAndStopAllAppenders();
    }

    private static Logger root() {
        return (Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
    }
}
