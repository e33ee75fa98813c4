package io.chronik.telemetry.payload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.server.security.Corruption;
import io.chronik.telemetry.payload.DataPoint.Kind;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.Histogram;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.Metric;
import org.junit.jupiter.api.Test;

class OtlpReaderTest {
    @Test
    void gaugesAndSumsAreReadWithTheirLabels() {
        byte[] payload = Otlp.of(
                Otlp.gauge("lag", 1.5, "topic", "orders", "partition", "3", "node_id", "größe"),
                Otlp.gauge("average.of.nothing", Double.NaN),
                Otlp.delta("errors", 7));

        DecodedPush push = OtlpReader.read(payload);

        assertThat(push.points())
                .containsExactly(
                        new DataPoint("lag", "orders", "node_id=größe,partition=3", Kind.GAUGE, 1.5),
                        new DataPoint("errors", "", "", Kind.DELTA, 7));
        assertThat(push.skipped()).isZero();
    }

    @Test
    void whatIsTooLongOrUnsupportedIsSkippedAndCounted() {
        byte[] payload = Otlp.of(
                Otlp.gauge("n".repeat(OtlpReader.MAX_NAME_CHARS + 1), 1),
                Otlp.gauge("long.label", 1, "topic", "t".repeat(OtlpReader.MAX_LABEL_CHARS)),
                Metric.newBuilder()
                        .setName("histogram")
                        .setHistogram(Histogram.getDefaultInstance())
                        .build(),
                Otlp.gauge("kept", 1));

        DecodedPush push = OtlpReader.read(payload);

        assertThat(push.points()).extracting(DataPoint::name).containsExactly("kept");
        assertThat(push.skipped()).isEqualTo(3);
    }

    @Test
    void thePointsOfOnePushAreBounded() {
        Metric[] many = IntStream.range(0, OtlpReader.MAX_POINTS + 5)
                .mapToObj(i -> Otlp.gauge("m" + i, i))
                .toArray(Metric[]::new);

        DecodedPush push = OtlpReader.read(Otlp.of(many));

        assertThat(push.points()).hasSize(OtlpReader.MAX_POINTS);
        assertThat(push.skipped()).isEqualTo(5);
    }

    @Test
    void aTruncatedPayloadIsRejected() {
        byte[] payload = Otlp.of(Otlp.gauge("lag", 1, "topic", "orders"));
        for (int size = 1; size < payload.length; size++) {
            byte[] truncated = Arrays.copyOf(payload, size);
            assertThatThrownBy(() -> OtlpReader.read(truncated)).isInstanceOf(InvalidRecordException.class);
        }
    }

    @Test
    void deeplyNestedGroupsDoNotOverflowTheStack() {
        byte[] groupStarts = new byte[1 << 20];
        Arrays.fill(groupStarts, (byte) (5 << 3 | 3));

        assertThatThrownBy(() -> OtlpReader.read(groupStarts)).isInstanceOf(InvalidRecordException.class);
    }

    @Test
    void damagedPayloadsAreRejectedOrHaveFiniteValues() {
        Random random = new Random(714);
        byte[] intact = Otlp.of(Otlp.gauge("lag", 1, "topic", "orders", "a", "b"), Otlp.delta("errors", 7));
        int rejected = 0;
        for (long i = 0; i < Corruption.count(3_000); i++) {
            try {
                assertThat(OtlpReader.read(Corruption.of(intact, random)).points())
                        .allMatch(point -> Double.isFinite(point.value()));
            } catch (InvalidRecordException expected) {
                rejected++;
            }
        }
        assertThat(rejected).isPositive();
    }
}
