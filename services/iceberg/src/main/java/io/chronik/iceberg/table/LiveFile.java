package io.chronik.iceberg.table;

import io.chronik.admin.scan.PartitionRange;
import io.chronik.iceberg.columns.Columns;
import io.chronik.iceberg.files.StoredFile;
import io.chronik.iceberg.state.TableKeys;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.types.Conversions;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.util.ContentFileUtil;
import org.jspecify.annotations.Nullable;

/// A data file of the current snapshot, with its position deletes.
record LiveFile(DataFile data, List<DeleteFile> deletes) {
    StoredFile stored() {
        return new StoredFile(
                data.location(),
                data.fileSizeInBytes(),
                deletes.stream()
                        .map(file -> new StoredFile(file.location(), file.fileSizeInBytes(), List.of()))
                        .toList());
    }

    /// The delete files that apply to no other data file.
    List<DeleteFile> ownDeletes() {
        return deletes.stream().filter(ContentFileUtil::isFileScoped).toList();
    }

    long deletedRecords() {
        return ownDeletes().stream().mapToLong(DeleteFile::recordCount).sum();
    }

    long errorRecords() {
        return data.nullValueCounts() == null
                ? 0
                : data.recordCount() - data.nullValueCounts().getOrDefault(Columns.ERROR_ID, data.recordCount());
    }

    /// An offset above all of the file's, in any partition.
    long endOffset() {
        return bound(data.upperBounds(), Columns.OFFSET_ID)
                .map(last -> last + 1)
                .orElse(Long.MAX_VALUE);
    }

    boolean mayHave(PartitionRange range) {
        return range.start() < endOffset()
                && bound(data.lowerBounds(), Columns.PARTITION_ID).orElse(0L) <= range.partition()
                && range.partition()
                        <= bound(data.upperBounds(), Columns.PARTITION_ID).orElse(Long.MAX_VALUE);
    }

    boolean isForeign() {
        return TableKeys.termOf(data.location()).isEmpty();
    }

    boolean isKnownToStartBefore(long timeMs) {
        return boundMs(data.lowerBounds()).filter(firstMs -> firstMs < timeMs).isPresent();
    }

    boolean isKnownToStartAt(long timeMs) {
        return boundMs(data.lowerBounds()).filter(firstMs -> firstMs >= timeMs).isPresent();
    }

    boolean isWhollyBefore(long timeMs) {
        return boundMs(data.upperBounds()).filter(lastMs -> lastMs < timeMs).isPresent()
                && data.nullValueCounts() != null
                && data.nullValueCounts().getOrDefault(Columns.TIMESTAMP_ID, 1L) == 0;
    }

    private static Optional<Long> boundMs(@Nullable Map<Integer, ByteBuffer> bounds) {
        return bound(bounds, Columns.TIMESTAMP_ID).map(micros -> Math.floorDiv(micros, 1_000L));
    }

    private static Optional<Long> bound(@Nullable Map<Integer, ByteBuffer> bounds, int fieldId) {
        return Optional.ofNullable(bounds)
                .map(all -> all.get(fieldId))
                .map(bytes -> Conversions.<Long>fromByteBuffer(Types.LongType.get(), bytes));
    }
}
