package io.kubepods.agent.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SafeTextTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 0x1b, 0x7f, 0x85, 0x9b, 0x200b, 0x2028, 0x2029, 0x202e, 0x2066, 0xd800, 0xdfff, 0xe0041})
    void replacesAnUnsafeCharacter(int codePoint) {
        String text = "a" + Character.toString(codePoint) + "z";
        assertEquals("a?z", SafeText.of(text));
        assertEquals("a?z", SafeText.ofLines(text));
        assertEquals(codePoint < 0x80 ? "a z" : "a?z", SafeText.joined(text, 10));
    }

    @Test
    void keepsLettersOfAllScripts() {
        String text = "café 日本 שלום $0 \\ " + Character.toString(0x1f600);
        assertEquals(text, SafeText.of(text));
        assertEquals(text, SafeText.ofLines(text));
    }

    @Test
    void lineEnds() {
        assertEquals("a???z", SafeText.of("a\r\n\tz"));
        assertEquals("a?\n\tz", SafeText.ofLines("a\r\n\tz"));
        assertEquals("a z", SafeText.joined("a\r\n\tz\n", 10));
    }

    @Test
    void leavesNoHalfOfACharacterAtACut() {
        assertEquals("a?…", SafeText.joined("a" + Character.toString(0x1f600), 2));
    }
}
