package io.chronik.partitions;

import io.chronik.log.producer.CutTransaction;
import io.chronik.log.read.LogView;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.replication.PartitionView;
import io.chronik.replication.RemotePart;
import org.apache.kafka.common.TopicIdPartition;

/// Converts between a partition's [RemoteLog] in the metadata and the [RemotePart] that its replicas get.
public final class RemoteParts {
    private record Attached(RemoteLog log, RemotePart.Reader reader) implements RemotePart.Reader {
        @Override
        public LogView over(PartitionView view) {
            return reader.over(view);
        }

        @Override
        public long sizeBytes() {
            return log.sizeBytes();
        }
    }

    private RemoteParts() {}

    public static RemotePart of(TopicIdPartition id, RemoteLog log, RemoteStorage storage) {
        boolean isServed = log.mode().isServed();
        return new RemotePart(
                log.version(),
                isServed,
                log.mode() == RemoteLog.Mode.LOADING,
                log.startOffset(),
                log.endOffset(),
                log.isEmpty() ? -1 : log.lastEpoch(),
                log.isEmpty() ? -1 : log.newestMs(),
                log.open().stream()
                        .map(open -> new CutTransaction(open.producerId(), open.producerEpoch(), open.firstOffset()))
                        .toList(),
                log.cut(),
                new Attached(log, isServed ? storage.reader(id, log) : PartitionView::log));
    }

    /// The remote log that the replica had when it published `view`.
    public static RemoteLog logOf(PartitionView view) {
        return view.remote().reader() instanceof Attached attached ? attached.log : RemoteLog.NONE;
    }
}
