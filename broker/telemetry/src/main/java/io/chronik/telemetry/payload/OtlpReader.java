package io.chronik.telemetry.payload;

import io.chronik.telemetry.payload.DataPoint.Kind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.shaded.com.google.protobuf.CodedInputStream;

/// Reads the gauges and sums of an OpenTelemetry `MetricsData` message. It is the only class that knows OTLP, and the
/// Protobuf library inside kafka-clients.
///
/// It visits the fields in place. The generated classes would first build an object for each message, which takes a
/// hundred times the size of a payload that consists of empty ones.
public final class OtlpReader {
    static final int MAX_POINTS = 2_000;
    static final int MAX_NAME_CHARS = 200;
    static final int MAX_LABEL_CHARS = 500;

    private static final int VARINT = 0;
    private static final int FIXED64 = 1;
    private static final int BYTES = 2;

    // A tag is a field's number and its wire type.
    private static final int RESOURCE_METRICS = 1 << 3 | BYTES;
    private static final int SCOPE_METRICS = 2 << 3 | BYTES;
    private static final int METRICS = 2 << 3 | BYTES;
    private static final int METRIC_NAME = 1 << 3 | BYTES;
    private static final int GAUGE = 5 << 3 | BYTES;
    private static final int SUM = 7 << 3 | BYTES;
    private static final int HISTOGRAM = 9 << 3 | BYTES;
    private static final int EXPONENTIAL_HISTOGRAM = 10 << 3 | BYTES;
    private static final int SUMMARY = 11 << 3 | BYTES;
    private static final int DATA_POINTS = 1 << 3 | BYTES;
    private static final int TEMPORALITY = 2 << 3 | VARINT;
    private static final int AS_DOUBLE = 4 << 3 | FIXED64;
    private static final int AS_INT = 6 << 3 | FIXED64;
    private static final int ATTRIBUTES = 7 << 3 | BYTES;
    private static final int KEY = 1 << 3 | BYTES;
    private static final int VALUE = 2 << 3 | BYTES;
    private static final int STRING_VALUE = 1 << 3 | BYTES;
    private static final int BOOL_VALUE = 2 << 3 | VARINT;
    private static final int INT_VALUE = 3 << 3 | VARINT;
    private static final int DOUBLE_VALUE = 4 << 3 | FIXED64;

    private static final int DELTA_TEMPORALITY = 1;

    /// Reads or skips the field with this tag.
    @FunctionalInterface
    private interface Fields {
        void read(int tag) throws IOException;
    }

    private final CodedInputStream in;
    private final List<DataPoint> points = new ArrayList<>();
    private int skipped;

    private OtlpReader(byte[] bytes) {
        this.in = CodedInputStream.newInstance(bytes);
    }

    /// Leaves out points without a finite value, which is how the Java client reports an average of nothing.
    ///
    /// @throws InvalidRecordException if `bytes` are not a Protobuf message
    public static DecodedPush read(byte[] bytes) {
        OtlpReader reader = new OtlpReader(bytes);
        try {
            reader.fields(reader::metricsData);
        } catch (IOException e) {
            throw new InvalidRecordException("The metrics are not in OTLP format.", e);
        }
        return new DecodedPush(List.copyOf(reader.points), reader.skipped);
    }

    private void metricsData(int tag) throws IOException {
        if (tag == RESOURCE_METRICS) message(this::resourceMetrics);
        else skip(tag);
    }

    private void resourceMetrics(int tag) throws IOException {
        if (tag == SCOPE_METRICS) message(this::scopeMetrics);
        else skip(tag);
    }

    private void scopeMetrics(int tag) throws IOException {
        if (tag == METRICS) new Metric().read();
        else skip(tag);
    }

    private void message(Fields fields) throws IOException {
        int outerLimit = in.pushLimit(in.readRawVarint32());
        fields(fields);
        in.popLimit(outerLimit);
    }

    private void fields(Fields fields) throws IOException {
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) fields.read(tag);
    }

    private void skip(int tag) throws IOException {
        if (!in.skipField(tag)) throw new IOException("a group ends that has not begun");
    }

    /// A metric, whose name and temporality may follow its points.
    private final class Metric {
        private final List<Point> own = new ArrayList<>();
        private String name = "";
        private Kind kind = Kind.GAUGE;

        void read() throws IOException {
            message(this::field);
            if (name.isEmpty() || name.length() > MAX_NAME_CHARS) skipped += own.size();
            else own.forEach(point -> points.add(point.of(name, kind)));
        }

        private void field(int tag) throws IOException {
            switch (tag) {
                case METRIC_NAME -> name = in.readString();
                case GAUGE, SUM -> {
                    kind = tag == GAUGE ? Kind.GAUGE : Kind.CUMULATIVE;
                    message(this::data);
                }
                case HISTOGRAM, EXPONENTIAL_HISTOGRAM, SUMMARY -> {
                    skipped++;
                    skip(tag);
                }
                default -> skip(tag);
            }
        }

        private void data(int tag) throws IOException {
            switch (tag) {
                case DATA_POINTS -> point();
                case TEMPORALITY -> {
                    if (in.readEnum() == DELTA_TEMPORALITY && kind != Kind.GAUGE) kind = Kind.DELTA;
                }
                default -> skip(tag);
            }
        }

        private void point() throws IOException {
            Point point = new Point();
            message(point::field);
            if (!Double.isFinite(point.value)) return;
            if (point.labelChars > MAX_LABEL_CHARS || points.size() + own.size() >= MAX_POINTS) skipped++;
            else own.add(point);
        }
    }

    private final class Point {
        private final SortedSet<String> labels = new TreeSet<>();
        private String topic = "";
        private long labelChars;
        private double value = Double.NaN;

        void field(int tag) throws IOException {
            switch (tag) {
                case AS_DOUBLE -> value = in.readDouble();
                case AS_INT -> value = (double) in.readSFixed64();
                case ATTRIBUTES -> label();
                default -> skip(tag);
            }
        }

        private void label() throws IOException {
            Label label = new Label();
            message(label::field);
            labelChars += label.key.length() + label.value.length() + "=,".length();
            if (labelChars > MAX_LABEL_CHARS) return;
            if (label.key.equals("topic")) topic = label.value;
            else labels.add(label.key + "=" + label.value);
        }

        DataPoint of(String name, Kind kind) {
            return new DataPoint(name, topic, String.join(",", labels), kind, value);
        }
    }

    private final class Label {
        private String key = "";
        private String value = "";

        void field(int tag) throws IOException {
            switch (tag) {
                case KEY -> key = in.readString();
                case VALUE -> message(this::anyValue);
                default -> skip(tag);
            }
        }

        private void anyValue(int tag) throws IOException {
            switch (tag) {
                case STRING_VALUE -> value = in.readString();
                case BOOL_VALUE -> value = Boolean.toString(in.readBool());
                case INT_VALUE -> value = Long.toString(in.readInt64());
                case DOUBLE_VALUE -> value = Double.toString(in.readDouble());
                default -> skip(tag);
            }
        }
    }
}
