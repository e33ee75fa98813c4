package io.chronik.admin.scan;

import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;

/// @param isReadable whether the principal has the READ permission
public record ScannedTopic(String name, Uuid id, int partitionCount, boolean isInternal, boolean isReadable) {
    public List<Integer> partitions() {
        return IntStream.range(0, partitionCount).boxed().toList();
    }
}
