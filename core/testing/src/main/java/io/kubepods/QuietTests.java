package io.kubepods;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/** Prints what a test has logged only if it fails. {@code -Dunit.tests.quiet=false} prints everything. */
public final class QuietTests implements TestExecutionListener {
    private static final boolean ENABLED = Boolean.getBoolean("unit.tests.quiet");
    /** The current test's output. It is a file, because some tests measure the heap. It remains if the JVM crashes. */
    private static final File LOG =
            new File("target/test-" + ProcessHandle.current().pid() + ".log");

    private PrintStream realOut = System.out;
    private PrintStream realErr = System.err;

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        if (!ENABLED) {
            return;
        }
        realOut = System.out;
        realErr = System.err;
        try {
            System.setOut(new PrintStream(new FileOutputStream(LOG, true), true, UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        System.setErr(System.out);
        LOG.deleteOnExit();
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (!ENABLED) {
            return;
        }
        try {
            if (result.getStatus() == TestExecutionResult.Status.FAILED) {
                realOut.println("Log of the failed test " + test.getLegacyReportingName() + ", with " + Seed.flag());
                realOut.print(new String(Files.readAllBytes(LOG.toPath()), UTF_8));
            }
            Files.writeString(LOG.toPath(), "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void testPlanExecutionFinished(TestPlan plan) {
        if (ENABLED) {
            System.out.close();
            System.setOut(realOut);
            System.setErr(realErr);
        }
    }
}
