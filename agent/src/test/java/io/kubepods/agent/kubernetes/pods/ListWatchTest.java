package io.kubepods.agent.kubernetes.pods;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.agent.kubernetes.kube.Deadlines;
import io.kubepods.agent.kubernetes.kube.ResponseBody;
import java.io.InputStream;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ListWatchTest {
    private static final String BOOKMARK = """
        {"type":"BOOKMARK","object":{"metadata":{"resourceVersion":"%d"}}}
        """;

    private long nanos;

    /** The server sends the bookmarks 1, 2 and 3, each followed by a pause. */
    @ParameterizedTest
    @CsvSource({"110, 3", "130, 1"})
    void aWatchEndsOnlyAfterTwoMinutesWithoutAnEvent(int pauseSeconds, int lastBookmark) throws Exception {
        ResponseBody[] body = new ResponseBody[1];
        RequestSender server = request -> {
            body[0] = new ResponseBody(new Bookmarks(3), request.bodyTimeout(), () -> nanos);
            return body[0];
        };
        ListWatch pods = new ListWatch(server, "oak-2", Set.of(), new PodStore(() -> nanos), new WatchErrors(() -> 0));

        pods.watch(_ -> {
            nanos += Duration.ofSeconds(pauseSeconds).toNanos();
            Deadlines.enforce(body[0]);
        });

        assertEquals(String.valueOf(lastBookmark), pods.resourceVersion);
    }

    /** Returns one bookmark for each read, and none after it was closed. */
    private static final class Bookmarks extends InputStream {
        private int last;
        private int sent;

        Bookmarks(int last) {
            this.last = last;
        }

        @Override
        public int read(byte[] into, int offset, int length) {
            if (sent >= last) {
                return -1;
            }
            byte[] line = BOOKMARK.formatted(++sent).getBytes(UTF_8);
            System.arraycopy(line, 0, into, offset, line.length);
            return line.length;
        }

        @Override
        public int read() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void close() {
            last = sent;
        }
    }
}
