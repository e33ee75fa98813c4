package io.chronik.telemetry.payload;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;
import org.apache.kafka.shaded.io.opentelemetry.proto.common.v1.AnyValue;
import org.apache.kafka.shaded.io.opentelemetry.proto.common.v1.KeyValue;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.Gauge;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.Metric;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.MetricsData;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.Sum;

/// Builds payloads with the generated classes that the Java client uses.
public final class Otlp {
    private Otlp() {}

    public static byte[] of(Metric... metrics) {
        MetricsData.Builder data = MetricsData.newBuilder();
        for (Metric metric : metrics) {
            data.addResourceMetrics(ResourceMetrics.newBuilder()
                    .addScopeMetrics(ScopeMetrics.newBuilder().addMetrics(metric)));
        }
        return data.build().toByteArray();
    }

    /// `labels` are names and values in turn.
    public static Metric gauge(String name, double value, String... labels) {
        NumberDataPoint.Builder point =
                NumberDataPoint.newBuilder().setAsDouble(value).setTimeUnixNano(1);
        for (int i = 0; i < labels.length; i += 2) {
            point.addAttributes(KeyValue.newBuilder()
                    .setKey(labels[i])
                    .setValue(AnyValue.newBuilder().setStringValue(labels[i + 1])));
        }
        return Metric.newBuilder()
                .setName(name)
                .setGauge(Gauge.newBuilder().addDataPoints(point))
                .build();
    }

    public static Metric delta(String name, long value) {
        return Metric.newBuilder()
                .setName(name)
                .setSum(Sum.newBuilder()
                        .setAggregationTemporality(AggregationTemporality.AGGREGATION_TEMPORALITY_DELTA)
                        .addDataPoints(NumberDataPoint.newBuilder().setAsInt(value)))
                .build();
    }

    public static ByteBuffer compressed(CompressionType type, byte[] bytes) {
        ByteBufferOutputStream compressed = new ByteBufferOutputStream(512);
        try (OutputStream out = Compression.of(type).build().wrapForOutput(compressed, RecordBatch.MAGIC_VALUE_V2)) {
            out.write(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return compressed.buffer().flip();
    }
}
