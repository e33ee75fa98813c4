package io.chronik.commands.output;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.protocol.Json;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class TerminalEscapesTest {
    @Test
    void controlCharactersAreEscaped() {
        assertThat(TerminalEscapes.text("\u001b]0;x\u0007\b\r\u007f")).isEqualTo("\\x1b]0;x\\x07\\x08\\x0d\\u007f");
        assertThat(TerminalEscapes.text("a\u009b31mb\u0085")).isEqualTo("a\\u009b31mb\\u0085");
    }

    @Test
    void bidirectionalAndInvisibleCharactersAreEscaped() {
        assertThat(TerminalEscapes.text("\u202eabc\u2066\u200f\u061c\u200b\ufeff\u2028"))
                .isEqualTo("\\u202eabc\\u2066\\u200f\\u061c\\u200b\\ufeff\\u2028");
    }

    @Test
    void textOfAnyLanguageStays() {
        String text = "a\tb\nGrüße שלום नमस्ते می\u200cخواهم 👩\u200d🚀 漢字 \\x1b";
        assertThat(TerminalEscapes.text(text)).isEqualTo(text);
    }

    @Test
    void lineOfJsonStaysJson() {
        String json = Json.line("\u001b\u007f\u009b\u202e");
        assertThat(TerminalEscapes.text(json)).isEqualToIgnoringCase("\"\\u001b\\u007f\\u009b\\u202e\"");
    }

    @Test
    void columnsAreThoseOfATerminal() {
        assertThat(TerminalEscapes.columns("abc")).isEqualTo(3);
        assertThat(TerminalEscapes.columns("漢字")).isEqualTo(4);
        assertThat(TerminalEscapes.columns("ｱ한🚀")).isEqualTo(5);
        assertThat(TerminalEscapes.columns("e\u0301")).isEqualTo(1);
        assertThat(TerminalEscapes.columns("\u001b")).isEqualTo("\\x1b".length());
    }

    @Test
    void invalidUtf8IsEscaped() throws IOException {
        assertThat(shown(new byte[] {'a', (byte) 0x9b, '1', (byte) 0xc3})).isEqualTo("a\\x9b1\\xc3");
        assertThat(shown("Grüße\n".getBytes(ISO_8859_1))).isEqualTo("Gr\\xfc\\xdfe\n");
        // A control character in more bytes than it needs
        assertThat(shown(new byte[] {(byte) 0xc0, (byte) 0x9b})).isEqualTo("\\xc0\\x9b");
    }

    @Test
    void characterMayComeInParts() throws IOException {
        byte[] text = "👩漢ü\u009b\n".getBytes(UTF_8);
        byte[][] singly = new byte[text.length][];
        for (int i = 0; i < text.length; i++) {
            singly[i] = new byte[] {text[i]};
        }
        assertThat(shown(singly)).isEqualTo("👩漢ü\\u009b\n");
    }

    private static String shown(byte[]... writes) throws IOException {
        ByteArrayOutputStream terminal = new ByteArrayOutputStream();
        try (EscapingStream stream = new EscapingStream(terminal)) {
            for (byte[] write : writes) {
                stream.write(write);
            }
        }
        return terminal.toString(UTF_8);
    }
}
