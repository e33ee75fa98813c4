package io.chronik.bench.scale;

import io.chronik.bench.load.Measured;
import io.chronik.bench.load.Metric;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/// Idempotent producers that each write one record to each of 1,000 partitions. Each run has a new topic.
public final class ProducerFleet implements Scenario {
    public static final String REJECTED = "rejectedProducers";
    private static final int PARTITIONS = 1000;

    private final Testbed testbed;
    private final int producers;
    private int run;

    public ProducerFleet(Testbed testbed, int producers) {
        this.testbed = testbed;
        this.producers = producers;
        testbed.start(1, 1024, Map.of());
    }

    @Override
    public Measured measure() {
        PartitionSet partitions = PartitionSet.create(testbed, "fleet" + run++, PARTITIONS, 1, Map.of());
        PartitionWriter writer = new PartitionWriter(partitions);
        testbed.settle();
        List<MemoryRecords> accepted = new ArrayList<>();
        double cpuBefore = testbed.cpuSeconds();
        double seconds = testbed.phase("write with " + producers + " producers", () -> {
            for (int producer = 0; producer < producers; producer++) {
                testbed.onProgress(producer + " producers have written");
                MemoryRecords batch = batchOfNewProducer(partitions.connection(1));
                try {
                    writer.write(partitions.all(), batch);
                    accepted.add(batch);
                } catch (ApiException e) {
                    if (accepted.size() == producer) testbed.print("producer " + producer + " was rejected: " + e);
                }
            }
        });
        Measured measured = Measured.of(REJECTED, producers - accepted.size())
                .with(Metric.CPU_SECONDS, testbed.cpuSeconds() - cpuBefore)
                .with(Metric.SECONDS, seconds)
                .with(HEAP_MB, testbed.liveHeapMb());
        testbed.phase("verify", () -> {
            writer.requireDuplicate(accepted.getFirst(), 0);
            if (accepted.size() == producers) writer.requireDuplicate(accepted.getLast(), producers - 1);
            writer.verify();
        });
        partitions.delete();
        return measured;
    }

    private static MemoryRecords batchOfNewProducer(RawConnection connection) {
        var request = new InitProducerIdRequestData().setTransactionalId(null).setTransactionTimeoutMs(60_000);
        var id = new InitProducerIdResponseData();
        while (!RawConnection.succeeded(connection.call(request, id).errorCode())) Testbed.sleep(0.02);
        SimpleRecord record = new SimpleRecord(System.currentTimeMillis(), new byte[8]);
        return MemoryRecords.withIdempotentRecords(Compression.NONE, id.producerId(), id.producerEpoch(), 0, record);
    }
}
