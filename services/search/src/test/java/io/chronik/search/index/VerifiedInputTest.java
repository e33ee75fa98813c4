package io.chronik.search.index;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.Set;
import org.apache.lucene.codecs.CodecUtil;
import org.apache.lucene.index.CorruptIndexException;
import org.apache.lucene.store.IOContext;
import org.apache.lucene.store.IndexInput;
import org.apache.lucene.store.IndexOutput;
import org.apache.lucene.store.RandomAccessInput;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VerifiedInputTest {
    private static final int LONGS = 8_191;
    private static final int SLICE_START = 803;

    @ParameterizedTest
    @ValueSource(ints = {1_000, 16_383, 16_384, 40_000, 8 * LONGS - 1})
    void noReadOfTheNextSearchReturnsARottenByte(int rotten, @TempDir Path path) throws IOException {
        try (CheckedDirectory directory = new CheckedDirectory(path)) {
            // Given a file that has been read
            try (IndexOutput out = directory.createOutput("file", IOContext.DEFAULT)) {
                for (long value = 0; value < LONGS; value++) out.writeLong(value);
                CodecUtil.writeFooter(out);
            }
            try (IndexInput file = directory.openInput("file", IOContext.DEFAULT)) {
                for (long value = 0; value < LONGS; value++)
                    assertThat(file.readLong()).isEqualTo(value);
                IndexInput slice = file.slice("slice", SLICE_START, file.length() - SLICE_START)
                        .clone();
                RandomAccessInput random = slice.randomAccessSlice(0, slice.length());

                // When
                try (var raw = new RandomAccessFile(path.resolve("file").toFile(), "rw")) {
                    raw.seek(rotten);
                    raw.write(0xFF);
                }
                directory.verifyAnew();

                // Then
                int at = rotten - SLICE_START;
                assertThatThrownBy(() -> random.readLong(at - 7L)).isInstanceOf(CorruptIndexException.class);
                slice.seek(at);
                assertThatThrownBy(slice::readByte).isInstanceOf(CorruptIndexException.class);
                slice.seek(0);
                assertThatThrownBy(() -> slice.readBytes(new byte[at + 1], 0, at + 1))
                        .isInstanceOf(CorruptIndexException.class);
                assertThatThrownBy(() -> directory.requireUnchanged(Set.of())).hasMessageContaining("checksum");
            }
        }
    }
}
