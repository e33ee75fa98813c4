package io.chronik.sql.copies.node;

import io.chronik.admin.scan.PartitionRange;
import io.chronik.admin.scan.ScannedTopic;
import io.chronik.api.history.Fate;
import io.chronik.api.history.LeaderState.EpochStart;
import io.chronik.protocol.Failure;
import io.chronik.sql.copies.child.WrittenFile;
import io.chronik.sql.copies.disk.Checksums;
import io.chronik.sql.copies.disk.FileContents;
import io.chronik.sql.copies.plan.LeaderLog;
import io.chronik.sql.copies.plan.LeaderLogs;
import io.chronik.sql.table.ColumnFacts;
import io.chronik.sql.table.DecodingCounts;
import io.chronik.sql.table.TableColumn;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;

/// One partition on three replicas that compact by themselves, and a writer whose files have a line for each record.
final class ModelLog implements CopyWriter {
    private final Random random;
    /// The committed records, as `key=value`, by offset.
    private final NavigableMap<Long, String> records = new TreeMap<>();

    private final List<EpochStart> epochs = new ArrayList<>(List.of(new EpochStart(0, 0)));
    private final long[] cleanEnds = new long[3];
    /// A replica that was filled from a compacted leader lacks records although it has not compacted them itself.
    private final long[] receivedEnds = new long[3];
    /// The offset of each committed transaction's record, by the offset of its marker.
    private final NavigableMap<Long, Long> transactions = new TreeMap<>();

    private final List<Fate.Range> skips = new ArrayList<>();
    private final boolean isCompacted;
    private long openOffset = -1;
    private long start;
    private long sealedEnd;
    private long end;
    int leader;
    long layout;
    Runnable duringWrite = () -> {};

    ModelLog(Random random) {
        this(random, random.nextInt(2) == 0);
    }

    ModelLog(Random random, boolean isCompacted) {
        this.random = random;
        this.isCompacted = isCompacted;
    }

    void append() {
        for (int left = 1 + random.nextInt(12); left > 0; left--) {
            if (random.nextInt(8) > 0) records.put(end, newRecord());
            end++;
        }
    }

    void beginOrCommit() {
        if (openOffset < 0) {
            openOffset = end;
            records.put(end++, newRecord());
        } else {
            transactions.put(end++, openOffset);
            openOffset = -1;
        }
    }

    void roll() {
        sealedEnd = end;
    }

    void compact() {
        if (isCompacted && sealedEnd <= stable()) cleanEnds[leader] = sealedEnd;
    }

    void deleteRecords() {
        start = random.nextLong(start, Math.min(stable(), start + 20) + 1);
    }

    void elect() {
        long compactedEnd = compactedEnd();
        leader = random.nextInt(cleanEnds.length);
        if (random.nextBoolean()) {
            cleanEnds[leader] = 0;
            receivedEnds[leader] = compactedEnd;
        }
        int epoch = epochs.getLast().epoch() + 1;
        epochs.removeIf(each -> each.offset() >= end);
        epochs.add(new EpochStart(epoch, end));
    }

    /// An unclean election. A transaction that loses its marker is aborted.
    void truncate() {
        end = random.nextLong(Math.max(start, end - 15), end + 1);
        records.tailMap(end).clear();
        transactions.tailMap(end).values().forEach(records::remove);
        transactions.tailMap(end).clear();
        if (openOffset >= end) openOffset = -1;
        sealedEnd = Math.min(sealedEnd, end);
        Arrays.setAll(cleanEnds, replica -> Math.min(cleanEnds[replica], end));
        Arrays.setAll(receivedEnds, replica -> Math.min(receivedEnds[replica], end));
        elect();
    }

    /// Gives up a damaged offset. If that has a marker, its transaction is aborted.
    void skip() {
        if (start >= stable()) return;
        long offset = random.nextLong(start, stable());
        records.remove(offset);
        Optional.ofNullable(transactions.remove(offset)).ifPresent(records::remove);
        skips.add(new Fate.Range(offset, offset + 1));
    }

    LeaderLog state() {
        LeaderLog log = LeaderLogs.of(
                0, start, stable(), end, sealedEnd, isCompacted ? cleanEnds[leader] : -1, List.copyOf(epochs));
        for (Fate.Range skip : skips) log = LeaderLogs.skipping(log, skip.fromOffset(), skip.toOffset());
        return log;
    }

    /// What a consumer gets from the leader, as `offset key=value`.
    List<String> read(long from, long to) {
        long first = Math.max(from, start);
        Map<Character, Long> newest = new HashMap<>();
        records.headMap(compactedEnd()).forEach((offset, record) -> newest.put(record.charAt(0), offset));
        return records.subMap(first, Math.max(first, Math.min(to, stable()))).entrySet().stream()
                .filter(each -> newest.getOrDefault(each.getValue().charAt(0), -1L) <= each.getKey())
                .map(each -> each.getKey() + " " + each.getValue())
                .toList();
    }

    @Override
    public WrittenFile write(ScannedTopic topic, PartitionRange range, long maxBytes, Path path) {
        duringWrite.run();
        if (range.start() < start || range.end() > stable()) throw new Failure("the offsets are out of range");
        long fileEnd = maxBytes == Long.MAX_VALUE ? range.end() : Math.min(range.end(), range.start() + maxBytes);
        try {
            List<String> lines = read(range.start(), fileEnd);
            Files.write(path, lines);
            FileContents contents = new FileContents(
                    TableColumn.FIXED,
                    DecodingCounts.NONE,
                    new ColumnFacts(false, false, List.of(), List.of(), Optional.of(true), Optional.empty()));
            return new WrittenFile(
                    fileEnd,
                    layout,
                    lines.size(),
                    lines.size() / 8,
                    Files.size(path),
                    Checksums.crc32c(path),
                    contents);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private long compactedEnd() {
        return Math.max(cleanEnds[leader], receivedEnds[leader]);
    }

    private long stable() {
        return openOffset < 0 ? end : openOffset;
    }

    private String newRecord() {
        return (char) ('a' + random.nextInt(6)) + "=" + random.nextInt(1_000_000);
    }
}
