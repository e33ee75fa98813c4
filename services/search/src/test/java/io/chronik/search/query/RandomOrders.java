package io.chronik.search.query;

import io.chronik.protocol.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/// Random records in two topics, with several segments, deleted documents, missing values, arrays and mixed numbers.
final class RandomOrders {
    final IndexedTopics topics = new IndexedTopics();
    /// In the order of the index.
    final List<Order> orders = new ArrayList<>();

    /// @param fields strings, and numbers as doubles
    record Order(String key, int partition, long offset, Map<String, List<Object>> fields) {
        List<Object> values(String field) {
            return fields.getOrDefault(field, List.of());
        }

        double number(String field) {
            return (Double) values(field).getFirst();
        }
    }

    RandomOrders(Random random, int count) {
        for (String name : List.of("a", "b")) {
            var topic = topics.create(name);
            int size = name.equals("a") ? count : count / 10;
            long[] offsets = new long[3];
            for (int i = 0; i < size; i++) {
                Map<String, Object> value = new HashMap<>();
                value.put("seq", i + random.nextInt(50));
                value.put("dice", random.nextInt(100));
                if (random.nextInt(9) > 0) value.put("city", "c" + (int) Math.abs(random.nextGaussian() * 9));
                if (random.nextInt(9) > 0) value.put("user", "u" + random.nextInt(count));
                // The second topic has only integers.
                int cents = random.nextInt(4_000) - 1_000;
                if (random.nextInt(9) > 0)
                    value.put("amount", cents % 4 == 0 || size < count ? (Object) (cents / 4) : (Object) (cents / 4.0));
                value.put(
                        "tags",
                        random.ints(random.nextInt(4), 0, 30)
                                .distinct()
                                .mapToObj(tag -> "t" + tag)
                                .toList());
                value.put("sizes", random.ints(random.nextInt(3), 0, 6).boxed().toList());
                long timestampMs = IndexedTopics.NOW_MS
                        + random.nextLong(Duration.ofDays(40).toMillis());
                int partition = random.nextInt(3);
                topic.append(partition, timestampMs, name + i, Json.line(value));
                value.put("_timestamp", timestampMs);
                Order order = new Order(name + i, partition, offsets[partition]++, normalized(value));
                if (random.nextInt(200) == 0) topic.delete(order.key());
                else orders.add(order);
                if (i == size * 8 / 10 || i == size * 9 / 10) topic.endSegment();
            }
        }
    }

    private static Map<String, List<Object>> normalized(Map<String, Object> value) {
        Map<String, List<Object>> fields = new HashMap<>();
        value.forEach((name, member) -> fields.put(
                name,
                (member instanceof List<?> items ? items : List.of(member))
                        .stream()
                                .<Object>map(item -> item instanceof Number n ? (Object) n.doubleValue() : item)
                                .toList()));
        return fields;
    }

    static int compare(Object left, Object right) {
        return left instanceof Double number
                ? number.compareTo((Double) right)
                : left.toString().compareTo(right.toString());
    }
}
