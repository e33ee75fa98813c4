package io.chronik.log.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.SimulatedDisk;
import io.chronik.log.TestLogs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// Index files are extended rather than rewritten, and their checksums are computed step by step.
class IndexFilesTest {
    private final SimulatedDisk disk = new SimulatedDisk();
    private final TestLogs logs = new TestLogs(disk, Path.of("/data"));
    private final Path file = logs.directory().resolve("00000000000000000000.index");
    private final IndexFiles files;
    private final SegmentIndex index = new SegmentIndex(0);
    private int entries;

    IndexFilesTest() throws IOException {
        disk.createDirectories(logs.directory());
        files = new IndexFiles(disk, logs.partitionDirectory());
    }

    private SegmentIndex.Seal grow(int count) {
        for (int i = 0; i < count; i++) {
            entries++;
            index.offsets().append(entries, 100 * entries);
            index.times().append(1000 + entries, entries);
        }
        return index.seal();
    }

    @Test
    void theFilesMatchTheSealWhateverWasLeftOfThemBefore() throws IOException {
        Random random = new Random(1);
        for (int step = 0; step < 100; step++) {
            SegmentIndex.Seal seal = grow(1 + random.nextInt(5));
            if (step > 0 && random.nextInt(8) == 0) files.delete(0);
            if (disk.exists(file) && random.nextInt(8) == 0) {
                disk.replace(file, Arrays.copyOf(disk.content(file), random.nextInt((int) disk.size(file))));
            }

            files.write(0, index, seal);

            assertThat(files.read(0, seal).map(SegmentIndex::seal))
                    .as("step %d", step)
                    .contains(seal);
        }
    }

    @Test
    void anOutlineLoadsEveryEntryThatARangeIsVerifiedWith() throws IOException {
        SegmentIndex.Seal seal = grow(6_000);
        files.write(0, index, seal);
        IndexOutline outline = new IndexOutline(0, index, seal);

        for (int offset = 0; offset <= 6_000; offset++) {
            OffsetIndex part =
                    outline.load(files, offset, 100_000).orElseThrow().offsets();

            int end = 100 * offset + 100_000 + BatchVerifier.RUN_BYTES;
            assertThat(part.floorPosition(offset)).isEqualTo(index.offsets().floorPosition(offset));
            assertThat(part.floorOfPosition(end)).isEqualTo(index.offsets().floorOfPosition(end));
            assertThat(part.count()).isLessThan(3_000);
        }
    }

    @Test
    void anEntryIsWrittenOnce() throws IOException {
        files.write(0, index, grow(2));
        disk.corrupt(file, 0, 1);
        byte[] before = disk.content(file);

        files.write(0, index, grow(1));

        assertThat(disk.content(file)).hasSize(3 * OffsetIndex.ENTRY_BYTES).startsWith(before);
    }

    @Test
    void aNewIndexReplacesTheFilesOfAnEarlierOne() throws IOException {
        files.write(0, index, grow(5));
        SegmentIndex afterTruncation = new SegmentIndex(0);
        afterTruncation.offsets().append(7, 7);

        files.write(0, afterTruncation, afterTruncation.seal());

        assertThat(files.read(0, afterTruncation.seal())).isPresent();
        assertThat(disk.size(file)).isEqualTo(OffsetIndex.ENTRY_BYTES);
    }
}
