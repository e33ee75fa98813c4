package io.chronik.admin.record;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Json;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SearchTest {
    private static SimpleRecord record(long timeMs, String value) {
        return new SimpleRecord(timeMs, null, value.getBytes(UTF_8));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("slow")
    void pagesHaveEveryMatchOnceAndByTimeWhateverTheirSizeAndBudget(boolean backwards) {
        for (int seed = 0; seed < 100; seed++) {
            // Given
            Random random = new Random(seed);
            List<MemoryLog> logs = IntStream.range(0, random.nextInt(1, 6))
                    .mapToObj(MemoryLog::new)
                    .toList();
            List<Long> matches = fill(logs, random);
            Map<Integer, Long> at = new HashMap<>();
            logs.forEach(log -> at.put(log.partition(), backwards ? log.end : 0));
            Search.Query terms = new Search.Query(Filter.parse("needle"), backwards, random.nextInt(1, 60), 10);

            // When
            List<Long> found = new ArrayList<>();
            for (long left = Long.MAX_VALUE; left > 0; ) {
                List<Search.OffsetRange> stretches = logs.stream()
                        .map(log -> {
                            long position = AdminResults.resultFor(log.partition(), at);
                            return new Search.OffsetRange(
                                    log, backwards ? 0 : position, backwards ? position : log.end);
                        })
                        .toList();
                Search.Page page = Search.page(stretches, terms, (_, _) -> random.nextInt(4) > 0);
                assertThat(page.offsetsLeft()).as("seed %d gets on", seed).isLessThan(left);
                left = page.offsetsLeft();
                at.putAll(page.positions());
                page.records().forEach(record -> found.add(record.timestamp()));
            }

            // Then
            assertThat(found).as("seed %d", seed).isEqualTo(backwards ? matches.reversed() : matches);
        }
    }

    /// Leaves gaps, as compaction does. Returns the timestamps of the matching records.
    private static List<Long> fill(List<MemoryLog> logs, Random random) {
        List<Long> matches = new ArrayList<>();
        int rarity = 1 << random.nextInt(7);
        for (long timeMs = 0; timeMs < 500; ) {
            SimpleRecord[] batch = new SimpleRecord[random.nextInt(1, 20)];
            for (int i = 0; i < batch.length; i++, timeMs++) {
                boolean isMatch = random.nextInt(rarity) == 0;
                if (isMatch) matches.add(timeMs);
                batch[i] = record(timeMs, "x".repeat(random.nextInt(400)) + (isMatch ? "Needle" : "needl"));
            }
            MemoryLog log = logs.get(random.nextInt(logs.size()));
            log.add(random.nextInt(5) == 0 ? Compression.gzip().build() : Compression.NONE, batch);
            if (random.nextInt(5) == 0) log.end += random.nextInt(300);
        }
        return matches;
    }

    @Test
    void theNewestPageReadsLittleAndTheBudgetEndsAFruitlessSearch() {
        MemoryLog log = new MemoryLog(0);
        for (int i = 0; i < 40_000; i++) log.add(Compression.NONE, record(i, "x".repeat(1_000)));

        assertThat(log.search("", true, 50).records()).hasSize(50);
        assertThat(log.bytesRead).isLessThan(200_000);

        Search.Page page = Search.page(
                List.of(new Search.OffsetRange(log, 0, log.end)),
                new Search.Query(Filter.parse("y"), true, 50, 0),
                (bytes, _) -> bytes < 1_000_000);
        assertThat(page.scannedBytes()).isBetween(1_000_000L, 10_000_000L);
        assertThat(page.offsetsLeft() + page.scannedRecords()).isEqualTo(40_000);
    }

    @Test
    void aLongStepReportsItsProgressAndWhatItHolds() {
        SimpleRecord[] batch = new SimpleRecord[100];
        Arrays.fill(batch, record(0, "x".repeat(20_000)));
        MemoryLog log = new MemoryLog(0).add(Compression.gzip().build(), batch);
        List<Long> held = new ArrayList<>();

        Search.page(
                List.of(new Search.OffsetRange(log, 0, log.end)),
                new Search.Query(Filter.parse("y"), false, 50, 0),
                new Search.Budget() {
                    @Override
                    public boolean allowsStep(long scannedBytes, long heldBytes) {
                        return true;
                    }

                    @Override
                    public boolean onProgress(long heldBytes) {
                        return held.add(heldBytes);
                    }
                });

        assertThat(held).hasSize(100).allMatch(bytes -> bytes > 900_000);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSearchWaitsBeforeItHoldsLargeDataAndStillFindsEachRecordOnce(boolean backwards) {
        for (Compression compression :
                List.of(Compression.NONE, Compression.gzip().build())) {
            MemoryLog log = new MemoryLog(0)
                    .add(Compression.NONE, record(0, "before"))
                    .add(compression, record(1, "x".repeat(Search.SMALL_BYTES)))
                    .add(Compression.NONE, record(2, "after"));
            List<Long> heldWhileWaiting = new ArrayList<>();

            Search.Page page = Search.page(
                    List.of(new Search.OffsetRange(log, 0, log.end)),
                    new Search.Query(Filter.ALL, backwards, 50, 10),
                    new Search.Budget() {
                        @Override
                        public boolean allowsStep(long scannedBytes, long heldBytes) {
                            return true;
                        }

                        @Override
                        public boolean allowsLargeData() {
                            return !heldWhileWaiting.isEmpty();
                        }

                        @Override
                        public void awaitLargeData(long heldBytes) {
                            heldWhileWaiting.add(heldBytes);
                        }
                    });

            assertThat(heldWhileWaiting).hasSize(1).allMatch(bytes -> bytes < 1_000);
            assertThat(page.records()).extracting(FoundRecord::offset).containsExactlyInAnyOrder(0L, 1L, 2L);
            assertThat(page.scannedRecords()).isEqualTo(3);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStepThatIsCutShortStillAdvances(boolean backwards) {
        SimpleRecord[] batch = new SimpleRecord[40];
        Arrays.fill(batch, record(0, "x".repeat(20_000)));
        MemoryLog log = new MemoryLog(0).add(Compression.NONE, batch);

        Search.Page page = Search.page(
                List.of(new Search.OffsetRange(log, 0, log.end)),
                new Search.Query(Filter.parse("x"), backwards, 50, 0),
                new Search.Budget() {
                    @Override
                    public boolean allowsStep(long scannedBytes, long heldBytes) {
                        return false;
                    }

                    @Override
                    public boolean onProgress(long heldBytes) {
                        return false;
                    }
                });

        assertThat(page.records()).extracting(FoundRecord::offset).containsExactly(backwards ? 39L : 0L);
        assertThat(page.offsetsLeft()).isEqualTo(39);
    }

    @Test
    void markersAbortedAndDeletedRecordsAreNotShown() {
        MemoryLog log = new MemoryLog(0).add(Compression.NONE, record(0, "deleted"), record(1, "plain"));
        log.start = 1;
        log.aborted.add(new AbortedTransaction().setProducerId(7).setFirstOffset(log.end));
        for (ControlRecordType end : List.of(ControlRecordType.ABORT, ControlRecordType.COMMIT)) {
            log.add(MemoryRecords.withTransactionalRecords(
                    log.end, Compression.NONE, 7, (short) 0, 0, 0, record(2, end.name())));
            log.add(MemoryRecords.withEndTransactionMarker(
                    log.end, 3, 0, 7, (short) 0, new EndTransactionMarker(end, 0)));
        }

        assertThat(log.search("", false, 10).records())
                .extracting(FoundRecord::offset)
                .containsExactly(1L, 4L);
        assertThat(Search.first(log, 5, 0, (_, _) -> true)).isEmpty();
    }

    @Test
    void aRecordThatDecompressesToTooMuchIsCountedAndSkipped() {
        MemoryLog log = new MemoryLog(0)
                .add(Compression.gzip().build(), new SimpleRecord(new byte[BatchDecoder.MAX_RECORD_BYTES]))
                .add(Compression.NONE, record(1, "small"));

        Search.Page page = log.search("", false, 10);

        assertThat(page.tooLarge()).isOne();
        assertThat(page.records()).extracting(FoundRecord::offset).containsExactly(1L);
        assertThatThrownBy(() -> Search.first(log, 0, 0, (_, _) -> false)).hasMessageContaining("more than 32 MiB");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("slow")
    void aBatchOfAnySizeIsSearchedAroundARecordThatIsTooLarge(boolean backwards) {
        // Given
        SimpleRecord[] records = new SimpleRecord[400];
        byte[] filler = new byte[100_000];
        Arrays.setAll(records, i -> new SimpleRecord(i % 133 == 0 ? "wanted".getBytes(UTF_8) : filler));
        records[200] = new SimpleRecord(new byte[BatchDecoder.MAX_RECORD_BYTES]);
        MemoryLog log = new MemoryLog(0).add(Compression.zstd().build(), records);

        // When
        Search.Page page = log.search("wanted", backwards, 10);

        // Then
        assertThat(page.records()).extracting(FoundRecord::offset).containsExactlyInAnyOrder(0L, 133L, 266L, 399L);
        assertThat(page.tooLarge()).isOne();
        assertThat(Search.first(log, 201, 0, (_, _) -> true))
                .map(FoundRecord::offset)
                .contains(201L);
    }

    @Test
    void textStaysTextWhereverItIsCutAndOtherBytesAreKeptAsTheyAre() {
        MemoryLog log = new MemoryLog(0)
                .add(Compression.NONE, new SimpleRecord(new byte[] {'a', (byte) 0xc3}, "ab東京".getBytes(UTF_8)));

        FoundRecord found = Search.first(log, 0, 6, (_, _) -> false).orElseThrow();

        assertThat(Json.line(found.key())).isEqualTo("{\"size\":2,\"base64\":\"YcM=\",\"cut\":false}");
        assertThat(Json.line(found.value())).isEqualTo("{\"size\":8,\"text\":\"ab東\",\"cut\":true}");
    }
}
