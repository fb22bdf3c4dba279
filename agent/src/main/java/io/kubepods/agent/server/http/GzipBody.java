package io.kubepods.agent.server.http;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;

/**
 * Compresses a body with gzip (RFC 1952) while it is written, unless it stays short.
 *
 * <p>The stream consists of independent pieces. So zlib never has to move its window, which takes as long as compressing.
 * With 250 pods, the response is a fifth longer than with zlib's default level, but takes a quarter of the time.
 */
public final class GzipBody extends DeflaterOutputStream {
    private static final int BUFFER_BYTES = 8_192;

    /** Smaller bodies are not compressed, because they fit into about one packet anyway. */
    private static final int FROM_BYTES = 1_400;

    /** No file name, no time, unknown system. */
    static final byte[] HEADER = {0x1f, (byte) 0x8b, Deflater.DEFLATED, 0, 0, 0, 0, 0, 0, (byte) 0xff};

    /** A little less than 64 KiB, after which zlib moves its window. */
    private static final int PIECE_BYTES = 65_000;

    private final int maxBytes;
    private final byte[] beginning = new byte[FROM_BYTES];

    /** True if the body is long enough to be compressed. Final after close. */
    boolean isCompressed;

    private int room = PIECE_BYTES;

    /** The length of all text. */
    private int length;

    private final CRC32 checksum = new CRC32();

    /** @param maxBytes before compression */
    public GzipBody(OutputStream to, int maxBytes) {
        super(to, new Deflater(Deflater.BEST_SPEED, true), BUFFER_BYTES, true);
        this.maxBytes = maxBytes;
    }

    @Override
    public void write(byte[] bytes, int offset, int count) throws IOException {
        if (!isCompressed && length + count < FROM_BYTES) {
            System.arraycopy(bytes, offset, beginning, length, count);
        } else {
            compress();
            writeCompressed(bytes, offset, count);
        }
        if (count > maxBytes - length) {
            throw new IOException("The response is longer than " + maxBytes + " bytes.");
        }
        length += count;
    }

    /** The length before compression, in bytes. */
    int length() {
        return length;
    }

    /** Begins the compressed stream, if it has not begun yet. */
    private void compress() throws IOException {
        if (!isCompressed) {
            isCompressed = true;
            out.write(HEADER);
            writeCompressed(beginning, 0, length);
        }
    }

    private void writeCompressed(byte[] bytes, int offset, int count) throws IOException {
        checksum.update(bytes, offset, count);
        for (int at = 0; at < count; ) {
            int part = Math.min(count - at, room);
            super.write(bytes, offset + at, part);
            at += part;
            room -= part;
            if (room == 0) {
                endPiece();
            }
        }
    }

    private void endPiece() throws IOException {
        super.flush();
        def.reset();
        room = PIECE_BYTES;
    }

    /** Does nothing. Each flush would make the compressed body longer. */
    @Override
    public void flush() {}

    @Override
    public void close() throws IOException {
        try {
            if (isCompressed) {
                finish();
                ByteBuffer trailer = ByteBuffer.allocate(8).order(ByteOrder.LITTLE_ENDIAN);
                out.write(
                        trailer.putInt((int) checksum.getValue()).putInt(length).array());
            } else {
                out.write(beginning, 0, length);
            }
        } finally {
            def.end();
        }
        out.close();
    }
}
