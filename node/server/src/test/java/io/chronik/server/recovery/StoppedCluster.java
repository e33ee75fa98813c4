package io.chronik.server.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.host.config.HostPort;
import io.chronik.log.Batches;
import io.chronik.log.FileLogStore;
import io.chronik.log.LogStore;
import io.chronik.log.PartitionLog;
import io.chronik.log.batch.AppendResult;
import io.chronik.log.config.LogSettings;
import io.chronik.log.config.LogStoreOptions;
import io.chronik.log.disk.FileDisk;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.quorum.NodeIdentity;
import io.chronik.quorum.address.AddressHistory;
import io.chronik.quorum.directory.BootstrapNode;
import io.chronik.quorum.directory.MetadataDirectory;
import io.chronik.quorum.directory.NodeProperties;
import io.chronik.quorum.directory.StoredMetadata;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.record.internal.MemoryRecords;

/// Writes the data directories of a stopped cluster whose nodes all vote, and all have the partition `orders-0`.
record StoppedCluster(Path root, String clusterId, int voterCount, HostPort address) {
    static final TopicIdPartition ORDERS = new TopicIdPartition(new Uuid(5, 5), 0, "orders");

    private static final String LISTENER = "CONTROLLER";

    static Uuid disk(int id) {
        return new Uuid(7, id);
    }

    /// The node has `recordCount` records, followed by an open transaction.
    Path node(int id, int recordCount) throws IOException {
        Path directory = root.resolve(clusterId + "-" + id);
        Path log = Files.createDirectories(new MetadataDirectory(directory).log());
        metadata().write(log);
        new NodeProperties(new NodeIdentity(clusterId, id, disk(id)), true, true, id, AddressHistory.UNKNOWN)
                .write(directory);
        try (LogStore store = FileLogStore.open(new FileDisk(), directory, LogStoreOptions.defaults(), _ -> {});
                PartitionLog orders = store.openOrCreate(ORDERS, LogSettings.defaults(), 0)) {
            for (int i = 0; i < recordCount; i++) append(orders, Batches.of(0, "record " + i));
            var _ = orders.admitTransaction(11, (short) 0, true, recordCount);
            append(orders, Batches.transactional(11, 0, 0, Batches.record(0, "key", "open")));
        }
        return directory;
    }

    private static void append(PartitionLog log, MemoryRecords records) {
        assertThat(log.appendAsLeader(records, 0, PartitionLog.Origin.CLIENT, 0))
                .isInstanceOf(AppendResult.Appended.class);
    }

    StoredMetadata metadata() {
        List<Integer> ids = IntStream.rangeClosed(1, voterCount).boxed().toList();
        ClusterImage image = ClusterImage.EMPTY;
        for (int id : ids) {
            var endpoint = new NodeImage.Endpoint(LISTENER, "PLAINTEXT", address.host(), address.port());
            image = image.apply(new Command.AddNode(new NodeImage(id, id, disk(id), List.of(endpoint), null, false)));
        }
        image = image.apply(new Command.CreateTopic(
                "orders", ORDERS.topicId(), List.of(PartitionImage.fresh(ids, ids)), new TreeMap<>()));
        return new StoredMetadata(
                image,
                1,
                ids.stream().map(id -> new BootstrapNode(id, disk(id), address)).toList(),
                LISTENER,
                0);
    }
}
