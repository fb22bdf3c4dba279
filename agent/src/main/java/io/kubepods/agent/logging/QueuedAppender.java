package io.kubepods.agent.logging;

import ch.qos.logback.classic.AsyncAppender;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.Appender;

/** Writes the log on its own thread. Drops lines if the output blocks, as the pipe to a hung container runtime does, and reports how many. */
final class QueuedAppender extends AsyncAppender {
    static final int LINES = 1_024;

    private long dropped;

    QueuedAppender(LoggerContext context, Appender<ILoggingEvent> output) {
        setContext(context);
        setQueueSize(LINES);
        setDiscardingThreshold(0);
        setNeverBlock(true);
        addAppender(output);
        start();
    }

    @Override
    protected synchronized void append(ILoggingEvent event) {
        if (getRemainingCapacity() < (dropped == 0 ? 1 : 2)) {
            dropped++;
            return;
        }
        if (dropped > 0) {
            var logger = ((LoggerContext) getContext()).getLogger(Logging.class);
            String message = "Log lines dropped because standard error was blocked: " + dropped + ".";
            super.append(new LoggingEvent(logger.getName(), logger, Level.WARN, message, null, null));
            dropped = 0;
        }
        super.append(event);
    }
}
