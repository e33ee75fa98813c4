package io.chronik.it.requests;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/// Values that the type allows and the field does not expect.
final class OddValues {
    private static final String LONG_NAME = "n".repeat(249);
    private static final String HUGE = "h".repeat(Short.MAX_VALUE);

    private OddValues() {}

    static @Nullable Object of(String kind, String field, RequestRandom dice, Cluster cluster) {
        if (kind.endsWith("STRING")) {
            return text(kind, dice, cluster);
        }
        return switch (kind) {
            case "BOOLEAN" -> dice.below(2) == 0;
            case "UUID" ->
                dice.one(Uuid.ZERO_UUID, Uuid.ONE_UUID, new Uuid(dice.next(), dice.next()), cluster.topicId(0));
            case "BYTES", "COMPACT_BYTES", "NULLABLE_BYTES", "COMPACT_NULLABLE_BYTES" -> bytes(kind, dice);
            default -> number(kind, field, dice);
        };
    }

    private static @Nullable String text(String kind, RequestRandom dice, Cluster cluster) {
        if (kind.contains("NULLABLE") && dice.below(3) == 0) {
            return null;
        }
        return switch (dice.below(14)) {
            case 0, 1, 2 -> "";
            case 3 -> LONG_NAME;
            case 4 -> LONG_NAME + "n";
            case 5 -> HUGE;
            case 6 -> ".";
            case 7 -> "..";
            case 8 -> "a b/ü\u0000\n\u009b31m";
            case 9 -> Cluster.OFFSETS_TOPIC;
            case 10 -> "__cluster_metadata";
            case 11 -> cluster.groupName(dice.below(Cluster.GROUPS));
            case 12 -> cluster.topicName(dice.below(Cluster.TOPICS));
            default -> "unknown-" + dice.below(3);
        };
    }

    private static byte @Nullable [] bytes(String kind, RequestRandom dice) {
        return switch (dice.below(4)) {
            case 0 -> kind.contains("NULLABLE") ? null : new byte[0];
            case 1 -> new byte[0];
            case 2 -> new byte[70_000];
            default -> "no such bytes".getBytes(UTF_8);
        };
    }

    /// The fields that make somebody wait or fill the disk have extremes of their own.
    private static long number(String kind, String field, RequestRandom dice) {
        return switch (field) {
            case "max_wait_ms" -> dice.number(Integer.MIN_VALUE, -1, 0, 100);
            case "rebalance_timeout_ms" -> dice.number(Integer.MIN_VALUE, -1, 0, 100);
            case "num_partitions", "count" -> dice.number(Integer.MIN_VALUE, -2, -1, 0, 20_001, Integer.MAX_VALUE);
            case "timeout_ms" -> dice.number(Integer.MIN_VALUE, -1, 0, 1, 2_000);
            default -> extreme(kind, dice);
        };
    }

    private static long extreme(String kind, RequestRandom dice) {
        int bits = kind.equals("INT64") ? 64 : kind.equals("INT32") ? 32 : kind.equals("INT8") ? 8 : 16;
        long max = -1L >>> (65 - bits);
        return switch (dice.below(10)) {
            case 0 -> max;
            case 1 -> max - 1;
            case 2 -> -max - 1;
            case 3 -> -max;
            case 4 -> -1;
            case 5 -> -2;
            case 6 -> 0;
            case 7 -> 1;
            case 8 -> dice.next() >> (64 - bits);
            default -> dice.below(120);
        };
    }

    /// The object that Kafka's type `kind` writes; what may not be null becomes empty.
    static @Nullable Object as(String kind, @Nullable Object value) {
        if (value instanceof Number number) {
            return switch (kind) {
                case "INT8" -> number.byteValue();
                case "INT16" -> number.shortValue();
                case "UINT16" -> number.intValue() & 0xffff;
                case "INT32" -> number.intValue();
                case "UINT32" -> number.longValue() & 0xffff_ffffL;
                case "INT64" -> number.longValue();
                case "FLOAT64" -> number.doubleValue();
                default -> throw new IllegalArgumentException("a number for " + kind);
            };
        }
        return value == null && kind.endsWith("STRING") && !kind.contains("NULLABLE") ? "" : value;
    }
}
