package io.chronik.cli.record;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.cli.record.LineRecordReader.Lines;
import io.chronik.protocol.Failure;
import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LineRecordReaderTest {
    private static final LineRecordReader.Syntax VALUES =
            new LineRecordReader.Syntax(Lines.TEXT, new byte[0], null, false);
    private static final LineRecordReader.Syntax RAW = new LineRecordReader.Syntax(Lines.RAW, new byte[0], null, false);
    private static final LineRecordReader.Syntax KEYED =
            new LineRecordReader.Syntax(Lines.TEXT, "::".getBytes(UTF_8), null, true);

    @Test
    void eachLineIsAValueWithoutItsLineFeed() {
        assertThat(read("a\n\nb\r\n", VALUES)).containsExactly("null=a", "null=", "null=b");
    }

    @Test
    void rawLinesKeepEveryOtherByte() {
        assertThat(read("\u00ef\u00bb\u00bfa\r\n\n\u001a", RAW))
                .containsExactly("null=\u00ef\u00bb\u00bfa\r", "null=", "null=\u001a");
    }

    @Test
    void textIsTheSameHoweverItWasSaved() {
        String text = "gr\u00fc\u00df::1\r\nk::\ud83d\ude00\r\n";
        List<String> expected = List.of(latin("gr\u00fc\u00df=1"), latin("k=\ud83d\ude00"));
        assertThat(read(text.getBytes(UTF_8), KEYED)).isEqualTo(expected);
        assertThat(read(("\ufeff" + text).getBytes(UTF_8), KEYED)).isEqualTo(expected);
        assertThat(read(("\ufeff" + text).getBytes(UTF_16LE), KEYED)).isEqualTo(expected);
        assertThat(read(("\ufeff" + text).getBytes(UTF_16BE), KEYED)).isEqualTo(expected);
        assertThat(read((text + "\u001a").getBytes(UTF_8), KEYED)).isEqualTo(expected);
    }

    @Test
    void linesThatEndAsOnOldMacsAreNotOneRecord() {
        assertThatThrownBy(() -> read("a\rb\r", VALUES)).hasMessageContaining("save the text with line feeds");
        assertThat(read("a\rb", RAW)).containsExactly("null=a\rb");
        assertThat(read("a\rb\n", VALUES)).containsExactly("null=a\rb");
    }

    @Test
    void archivesAndUnmarkedUtf16AreNotLinesOfText() {
        assertThatThrownBy(() -> read("\u001f\u008b\u0008x\n", VALUES)).hasMessageContaining("gzip");
        assertThatThrownBy(() -> read("ab\n".getBytes(UTF_16LE), VALUES)).hasMessageContaining("UTF-16LE");
        assertThat(read("PK\u0003\u0004", RAW)).hasSize(1);
    }

    @Test
    void emptyLinesBetweenRecordsWithKeysAreSkipped() {
        assertThat(read("a::1\n\nb::2\r\n  \r\n", KEYED)).containsExactly("a=1", "b=2");
    }

    @Test
    void aLineThatCannotBeReadIsNamedAfterThoseBeforeIt() {
        // Given
        byte[] text = ("\ufeffa\nb\nc").getBytes(UTF_16LE);
        byte[] cut = Arrays.copyOf(text, text.length - 1);
        LineRecordReader reader = new LineRecordReader(new ByteArrayInputStream(cut), VALUES);

        // When
        assertThat(reader.next()).isPresent();
        assertThat(reader.next()).isPresent();

        // Then
        assertThatThrownBy(reader::next)
                .isInstanceOf(Failure.class)
                .hasMessage("line 3 cannot be read: it has a UTF-16 byte-order mark, but is not valid UTF-16 here;"
                        + " save it as UTF-8");
    }

    @Test
    void lastLineNeedsNoLineFeed() {
        assertThat(read("a\nb", VALUES)).containsExactly("null=a", "null=b");
        assertThat(read("", VALUES)).isEmpty();
    }

    @Test
    void bytesThatAreNoTextStayAsTheyAreAndAreNoticed() {
        // Given
        byte[] bytes = {'a', '\n', (byte) 0xff, 0, (byte) 0xfe, '\n', (byte) 0xff, '\n'};
        LineRecordReader reader = new LineRecordReader(new ByteArrayInputStream(bytes), VALUES);

        // When
        assertThat(reader.next()).isPresent();
        LineRecordReader.Line line = reader.next().orElseThrow();
        assertThat(reader.next()).isPresent();

        // Then
        assertThat(line.value()).containsExactly(0xff, 0, 0xfe);
        assertThat(reader.firstLineOfNoText()).isEqualTo(2);
    }

    @Test
    void linesLongerThanTheReadBufferAreWhole() {
        String large = "x".repeat(300_000);
        assertThat(read(large + "\n" + large, VALUES)).containsExactly("null=" + large, "null=" + large);
    }

    @Test
    void delimiterSplitsAtItsFirstOccurrence() {
        assertThat(read("k::v::w\n::x\n", KEYED)).containsExactly("k=v::w", "=x");
    }

    @Test
    void emptyValueIsNullWhenAskedFor() {
        assertThat(read("k::\n", KEYED)).containsExactly("k=null");
    }

    @Test
    void fixedKeyGoesToEveryRecord() {
        LineRecordReader.Syntax fixed =
                new LineRecordReader.Syntax(Lines.TEXT, new byte[0], "k".getBytes(UTF_8), false);
        assertThat(read("a\nb\n", fixed)).containsExactly("k=a", "k=b");
    }

    @Test
    void lineWithoutDelimiterIsAFailureThatNamesIt() {
        assertThatThrownBy(() -> read("a::b\nc\n", KEYED))
                .isInstanceOf(Failure.class)
                .hasMessage("line 2 has no key delimiter");
    }

    private static List<String> read(String text, LineRecordReader.Syntax syntax) {
        return read(text.getBytes(ISO_8859_1), syntax);
    }

    private static List<String> read(byte[] text, LineRecordReader.Syntax syntax) {
        LineRecordReader reader = new LineRecordReader(new ByteArrayInputStream(text), syntax);
        List<String> lines = new ArrayList<>();
        for (Optional<LineRecordReader.Line> line = reader.next(); line.isPresent(); line = reader.next()) {
            lines.add(text(line.get().key()) + "=" + text(line.get().value()));
        }
        return lines;
    }

    private static String latin(String text) {
        return new String(text.getBytes(UTF_8), ISO_8859_1);
    }

    private static @Nullable String text(byte @Nullable [] bytes) {
        return bytes == null ? null : new String(bytes, ISO_8859_1);
    }
}
