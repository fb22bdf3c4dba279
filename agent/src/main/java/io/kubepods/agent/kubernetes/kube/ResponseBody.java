package io.kubepods.agent.kubernetes.kube;

import io.kubepods.agent.kubernetes.kube.ApiException.Reason;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.zip.GZIPInputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The body of a response, with a deadline. After the deadline {@link #enforceDeadline} closes the body, and the reader gets
 * an {@link ApiException} with {@link Reason#SILENCE}.
 *
 * <p>Read by one thread. {@link #enforceDeadline} and {@link #close} may be called by any.
 */
public final class ResponseBody extends InputStream {
    private static final Logger log = LoggerFactory.getLogger(ResponseBody.class);
    private static final int BUFFER_BYTES = 16 << 10;

    private final InputStream body;
    private final Duration timeout;
    private final LongSupplier nanos;
    private volatile long deadline;
    private volatile boolean timedOut;

    public ResponseBody(InputStream body, Duration timeout, LongSupplier nanos) {
        this.body = body;
        this.timeout = timeout;
        this.nanos = nanos;
        extendDeadline();
    }

    /** Starts the timeout again. */
    public void extendDeadline() {
        deadline = nanos.getAsLong() + timeout.toNanos();
    }

    /** Returns the decompressed body. Enforce and extend the deadline on this body, not on the result. */
    ResponseBody unzipped() throws ApiException {
        try {
            return new ResponseBody(new GZIPInputStream(this, BUFFER_BYTES), timeout, nanos);
        } catch (IOException e) {
            close();
            throw new ApiException(Reason.MALFORMED, "cannot decompress the response: " + ErrorMessages.of(e), e);
        }
    }

    void enforceDeadline() {
        if (!timedOut && nanos.getAsLong() - deadline > 0) {
            timedOut = true;
            close();
        }
    }

    @Override
    public int read() throws ApiException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws ApiException {
        try {
            int read = body.read(bytes, offset, length);
            if (read >= 0 || !timedOut) {
                return read;
            }
        } catch (IOException e) {
            if (!timedOut) {
                throw new ApiException(Reason.CONNECTION, ErrorMessages.of(e), e);
            }
        }
        throw new ApiException(
                Reason.SILENCE, "the response did not continue or end within " + timeout.toSeconds() + " s", null);
    }

    /** Closes the body, which also ends a read in another thread. */
    @Override
    public void close() {
        try {
            body.close();
        } catch (IOException e) {
            log.debug("Cannot close a response.", e);
        }
    }
}
