package io.kubepods.agent.kubernetes.kube;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;

/** Reads text in UTF-8 or UTF-16, which PowerShell writes. */
public final class TextFile {
    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private TextFile() {}

    /** @throws IOException if it cannot be read; a {@link CharacterCodingException} if it is something else than text */
    public static String read(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        Charset charset = bytes.length < 2 ? UTF_8 : charset(bytes[0], bytes[1]);
        String text = charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        return text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
    }

    /** Describes a file's state; "" if it does not exist. Changes with the file, also if a link then points to another one. */
    public static String stamp(Path file) {
        try {
            BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
            return attributes.fileKey() + " " + attributes.size() + " " + attributes.lastModifiedTime();
        } catch (IOException e) {
            return "";
        }
    }

    /** Finds out the encoding of a text from its first two bytes: a byte order mark, or an ASCII character. */
    public static Charset charset(byte first, byte second) {
        return first == (byte) 0xff || second == 0 ? UTF_16LE : first == (byte) 0xfe || first == 0 ? UTF_16BE : UTF_8;
    }
}
