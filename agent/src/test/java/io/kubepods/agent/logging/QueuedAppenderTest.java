package io.kubepods.agent.logging;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.AppenderBase;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

class QueuedAppenderTest {
    @Test
    void reportsHowManyLinesWereDropped() throws InterruptedException {
        BlockingQueue<String> lines = new LinkedBlockingQueue<>();
        CompletableFuture<Boolean> unblocked = new CompletableFuture<>();
        AppenderBase<ILoggingEvent> output = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                lines.add(event.getFormattedMessage());
                unblocked.join();
            }
        };
        output.start();
        LoggerContext context = new LoggerContext();
        context.setMDCAdapter(new LogbackMDCAdapter());
        Logger log = context.getLogger("test");
        log.addAppender(new QueuedAppender(context, output));

        log.info("first");
        assertEquals("first", lines.take());
        for (int i = 0; i < QueuedAppender.LINES + 7; i++) {
            log.info("line {}", i);
        }
        unblocked.complete(true);
        for (int i = 0; i < QueuedAppender.LINES; i++) {
            assertEquals("line " + i, lines.take());
        }
        log.info("last");

        assertEquals("Log lines dropped because standard error was blocked: 7.", lines.take());
        assertEquals("last", lines.take());
        log.detachAndStopAllAppenders();
    }
}
