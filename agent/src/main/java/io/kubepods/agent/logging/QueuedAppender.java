package io.kubepods.agent.logging;

import ch.qos.logback.classic.AsyncAppender;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.Appender;

/** Writes the log on its own thread. Drops lines if the output blocks, as the pipe to a hung container runtime does, and reports how many. */
final class QueuedAppender extends AsyncAppender {
    static final int LINES = 1_024; // the capacity of the queue

    private long droppedLines; // since the last report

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
        int neededLines = droppedLines == 0 ? 1 : 2; // the report of dropped lines needs room too
        if (getRemainingCapacity() < neededLines) {
            droppedLines++;
            return;
        }
        if (droppedLines > 0) {
            var logger = ((LoggerContext) getContext()).getLogger(Logging.class);
            String message = "Log lines dropped because standard error was blocked: " + droppedLines + ".";
            super.append(new LoggingEvent(logger.getName(), logger, Level.WARN, message, null, null));
            droppedLines = 0;
        }
        super.append(event);
    }
}
