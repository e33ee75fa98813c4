package io.chronik.quorum.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.metadata.Rebalance.PartitionKey;
import io.chronik.metadata.controller.balancing.DiskReport;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.junit.jupiter.api.Test;

class DiskReportFieldTest {
    private static final DiskReport REPORT =
            new DiskReport("host/7", 1L << 40, 1L << 33, Map.of(new PartitionKey(new Uuid(1, 2), 3), 1L << 35), 9);

    @Test
    void aReportComesBackAsItWas() {
        assertThat(read(DiskReportField.of(REPORT))).contains(REPORT);
    }

    @Test
    void aDamagedFieldNeverFailsTheHeartbeat() {
        RawTaggedField whole = DiskReportField.of(REPORT);
        Random random = new Random(1);
        for (int i = 0; i < 2_000 * Integer.getInteger("test.scale", 1); i++) {
            byte[] bytes = Arrays.copyOf(whole.data(), 1 + random.nextInt(whole.size() - 1));
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();

            assertThat(read(new RawTaggedField(whole.tag(), bytes))).isNotEqualTo(Optional.of(REPORT));
        }
    }

    @Test
    void manyReplicasAreSummarized() {
        Map<PartitionKey, Long> sizes = new HashMap<>();
        for (int i = 0; i < 2 * DiskReport.MAX_LISTED; i++)
            sizes.put(new PartitionKey(new Uuid(1, 2), i), i % 2 == 0 ? 10L : 99L);

        DiskReport report = DiskReport.of("host/7", 100, 50, sizes, sizes.size());

        assertThat(report.largest().values()).hasSize(DiskReport.MAX_LISTED).containsOnly(99L);
        assertThat(report.otherBytes()).isEqualTo(10);
    }

    private static Optional<DiskReport> read(RawTaggedField field) {
        BrokerHeartbeatRequestData heartbeat = new BrokerHeartbeatRequestData();
        heartbeat.unknownTaggedFields().add(field);
        return DiskReportField.read(heartbeat);
    }
}
