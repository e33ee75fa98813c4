package io.chronik.cli.storage;

import io.chronik.admin.storage.StorageStatus.LocalLog;
import io.chronik.admin.storage.StorageStatus.PartitionStorage;
import io.chronik.admin.storage.StorageStatus.TopicStorage;
import io.chronik.commands.output.Table;
import io.chronik.protocol.DurationText;
import io.chronik.protocol.balancing.ByteSize;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// What topics and partitions have on the local disks and in the object store, as tables.
public final class StorageTables {
    private StorageTables() {}

    static Table topics(List<TopicStorage> topics) {
        Table table = new Table("TOPIC", "USE", "PARTITIONS", "LOCAL", "REMOTE", "NOT-UPLOADED", "UPLOAD-LAG");
        for (TopicStorage topic : topics) {
            table.row(
                    topic.topic(),
                    topic.use(),
                    topic.partitionCount(),
                    ByteSize.text(topic.localBytes()),
                    ByteSize.text(topic.remoteBytes()),
                    ByteSize.text(topic.pendingBytes()),
                    lag(topic.lagMs()));
        }
        return table;
    }

    public static Table partitions(TopicStorage topic) {
        Table table = new Table(
                "PARTITION",
                "REMOTE-START",
                "REMOTE-END",
                "LOCAL-START",
                "LOCAL",
                "REMOTE",
                "NOT-UPLOADED",
                "UPLOAD-LAG");
        for (PartitionStorage partition : topic.partitions()) {
            Optional<LocalLog> local = partition.local();
            table.row(
                    partition.partition(),
                    partition.remoteStartOffset(),
                    partition.remoteEndOffset(),
                    local.map(LocalLog::startOffset).orElse(null),
                    local.map(log -> ByteSize.text(log.sizeBytes())).orElse(null),
                    ByteSize.text(partition.remoteBytes()),
                    local.map(log -> ByteSize.text(log.pendingBytes())).orElse(null),
                    local.map(log -> lag(log.lagMs())).orElse(null));
        }
        return table;
    }

    private static String lag(long lagMs) {
        return DurationText.text(Duration.ofMillis(lagMs));
    }
}
