package io.chronik.log.checkpoint;

import io.chronik.log.epoch.LeaderEpochHistory;
import io.chronik.log.producer.ProducerEntry;
import io.chronik.log.producer.ProducerEntry.Batch;
import io.chronik.log.producer.ProducerSnapshot;
import io.chronik.log.producer.ProducerSnapshotCodec;
import java.util.ArrayList;
import java.util.List;

/// The state of a log when it was closed. Its recovery point is its end offset, and everything below is durable.
public record ClosedLog(LogCheckpoint checkpoint, LeaderEpochHistory epochs, ProducerSnapshot producers) {
    private static final String EPOCH = "epoch";
    private static final String PRODUCER = "producer";

    /// The first line belongs to the checkpoint; see [LogCheckpoint#lines()].
    List<String> lines() {
        List<String> lines = new ArrayList<>(checkpoint.lines());
        for (LeaderEpochHistory.Start start : epochs.starts()) {
            lines.add(EPOCH + " " + start.epoch() + " " + start.startOffset());
        }
        for (ProducerEntry producer : producers.entries()) lines.add(line(producer));
        return lines;
    }

    private static String line(ProducerEntry producer) {
        StringBuilder line = new StringBuilder(PRODUCER);
        line.append(' ').append(producer.producerId());
        line.append(' ').append(producer.epoch());
        line.append(' ').append(producer.updatedMs());
        for (Batch batch : producer.batches()) {
            line.append(' ').append(batch.firstSequence());
            line.append(' ').append(batch.lastSequence());
            line.append(' ').append(batch.baseOffset());
            line.append(' ').append(batch.lastOffset());
            line.append(' ').append(batch.timestampMs());
        }
        return line.toString();
    }

    static ClosedLog parse(List<String> lines) {
        List<String> ofCheckpoint = new ArrayList<>();
        List<LeaderEpochHistory.Start> epochs = new ArrayList<>();
        List<ProducerEntry> producers = new ArrayList<>();
        for (String line : lines) {
            String[] words = line.split(" ", -1);
            switch (words[0]) {
                case EPOCH ->
                    epochs.add(new LeaderEpochHistory.Start(Integer.parseInt(words[1]), Long.parseLong(words[2])));
                case PRODUCER -> producers.add(producer(words));
                default -> ofCheckpoint.add(line);
            }
        }
        LogCheckpoint checkpoint = LogCheckpoint.parse(ofCheckpoint);
        return new ClosedLog(
                checkpoint,
                new LeaderEpochHistory(epochs),
                ProducerSnapshotCodec.fromLegacyEntries(checkpoint.recoveryPoint(), producers));
    }

    private static ProducerEntry producer(String[] words) {
        List<Batch> batches = new ArrayList<>();
        for (int i = 4; i < words.length; i += 5) {
            batches.add(new Batch(
                    Integer.parseInt(words[i]),
                    Integer.parseInt(words[i + 1]),
                    Long.parseLong(words[i + 2]),
                    Long.parseLong(words[i + 3]),
                    Long.parseLong(words[i + 4])));
        }
        return new ProducerEntry(
                Long.parseLong(words[1]), Short.parseShort(words[2]), Long.parseLong(words[3]), batches);
    }
}
