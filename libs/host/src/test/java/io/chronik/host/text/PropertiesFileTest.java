package io.chronik.host.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.host.text.PropertiesFile.Entry;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Files as people save them.
class PropertiesFileTest {
    private static final String TEXT = "# Gr\u00f6\u00dfe, caf\u00e9\nnum.partitions=3\n\nlog.dirs = /data/x\n";
    private static final List<Entry> ENTRIES =
            List.of(new Entry("num.partitions", "3", "f, line 2"), new Entry("log.dirs", "/data/x", "f, line 4"));

    @Test
    void theEntriesAreTheSameInWhateverWayTheFileWasSaved() throws IOException {
        Map<String, byte[]> files = new LinkedHashMap<>();
        files.put("UTF-8", bytes(TEXT, UTF_8));
        files.put("a byte-order mark", bytes("\ufeff" + TEXT, UTF_8));
        files.put("two marks", bytes("\ufeff\ufeff" + TEXT, UTF_8));
        files.put("UTF-16", bytes("\ufeff" + TEXT, UTF_16LE));
        files.put("UTF-16 from the other end", bytes("\ufeff" + TEXT, UTF_16BE));
        files.put("UTF-16 without a mark", bytes(TEXT, UTF_16LE));
        files.put("a comment in Latin-1", bytes(TEXT, ISO_8859_1));
        files.put("Windows", bytes(TEXT.replace("\n", "\r\n"), UTF_8));
        files.put("old Macs", bytes(TEXT.replace("\n", "\r"), UTF_8));
        files.put("the end of a DOS text", bytes(TEXT + "\u001a", UTF_8));
        files.put("no line end", bytes(TEXT.strip(), UTF_8));
        files.put(
                "copied from a web page",
                bytes(TEXT.replace("3", "\u00a03\u200b").replace(" = ", "\u00a0=\u00a0"), UTF_8));
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            PropertiesFile read = PropertiesFile.parse("f", TextFile.decode(file.getValue()));
            assertThat(read.problems()).as(file.getKey()).isEmpty();
            assertThat(read.entries()).as(file.getKey()).isEqualTo(ENTRIES);
        }
    }

    @Test
    void entriesGoOnBehindABackslashAndKeepTheirFirstLine() {
        PropertiesFile read = PropertiesFile.parse("f", "a=1,\\\n   2\nb=\\\\\nc=\\u00e9\n! d=1\n");
        assertThat(read.entries())
                .containsExactly(
                        new Entry("a", "1,2", "f, line 1"),
                        new Entry("b", "\\", "f, line 3"),
                        new Entry("c", "\u00e9", "f, line 4"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        broker.rack=caf\u00e9    | f, line 2 is not in UTF-8; save the file as UTF-8
        broker.rack=a\u001b[0m   | f, line 2 has the control character U+001B; remove it
        log.dirs=C:\\users         | f, line 2: four hexadecimal digits must follow \\u; write \\\\ for a backslash
        ; a comment              | f, line 2 is not name=value, as in num.partitions=3; a comment begins with #
        [server]                 | f, line 2 is not name=value, as in num.partitions=3; a comment begins with #
        """)
    void aLineThatCannotBeMeantSoIsAProblemAndTheOthersAreRead(String line, String problem) throws IOException {
        PropertiesFile read = PropertiesFile.parse("f", TextFile.decode(bytes("a=1\n" + line + "\nb=2\n", ISO_8859_1)));
        assertThat(read.problems()).containsExactly(problem);
        assertThat(read.entries()).extracting(Entry::name).containsExactly("a", "b");
    }

    @Test
    void aFileThatCannotBeReadIsNamedWithTheCause(@TempDir Path directory) throws IOException {
        Path cut = Files.write(directory.resolve("cut"), new byte[] {(byte) 0xff, (byte) 0xfe, 'a'});
        assertThatThrownBy(() -> PropertiesFile.read(directory))
                .isInstanceOf(IOException.class)
                .hasMessage(directory + ": it is a directory, not a file");
        assertThatThrownBy(() -> PropertiesFile.read(directory.resolve("none")))
                .hasMessage(directory + "/none: there is no such file");
        assertThatThrownBy(() -> PropertiesFile.read(cut))
                .hasMessage(cut + ": it has a UTF-16 byte-order mark, but is not valid UTF-16 here; save it as UTF-8");
    }

    private static byte[] bytes(String text, Charset charset) {
        return text.getBytes(charset);
    }
}
