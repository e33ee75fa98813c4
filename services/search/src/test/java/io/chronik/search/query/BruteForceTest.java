package io.chronik.search.query;

import static io.chronik.search.query.IndexedTopics.hits;
import static io.chronik.search.query.IndexedTopics.keys;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.protocol.Json;
import io.chronik.search.query.RandomOrders.Order;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Period;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Compares random sorts and aggregations with a plain computation over the same records.
@Tag("slow")
class BruteForceTest {
    private static final int RUNS = 16 * Integer.getInteger("test.scale", 1);
    private static final RandomOrders DATA = new RandomOrders(new Random(7), 11_000);
    private static final List<String> NUMBERS = List.of("amount", "sizes", "seq", "dice");
    private static final List<String> FIELDS = List.of("city", "user", "tags", "amount", "sizes", "seq", "_timestamp");

    private Random random = new Random(0);

    /// An aggregation, and how to compute its result.
    private record Case(Map<String, Object> request, Function<List<Order>, Map<String, Object>> result) {}

    @Test
    void pagesOfASortAreThoseOfAFullSort() {
        for (int seed = 0; seed < RUNS; seed++) {
            random = new Random(seed);
            List<Object> sort = new ArrayList<>();
            Comparator<Order> order = (_, _) -> 0;
            for (int keys = 1 + random.nextInt(2); keys > 0; keys--) {
                String field = pick(FIELDS);
                boolean isDescending = random.nextBoolean();
                boolean isMissingFirst = random.nextBoolean();
                sort.add(Map.of(
                        field,
                        Map.of(
                                "order",
                                isDescending ? "desc" : "asc",
                                "missing",
                                isMissingFirst ? "_first" : "_last")));
                Comparator<Object> values = isDescending ? (a, b) -> RandomOrders.compare(b, a) : RandomOrders::compare;
                order = order.thenComparing(
                        each -> each.values(field).isEmpty() ? null : Collections.min(each.values(field), values),
                        isMissingFirst ? Comparator.nullsFirst(values) : Comparator.nullsLast(values));
            }
            boolean isPaged = random.nextBoolean();
            if (isPaged) {
                sort.addAll(List.of("_index", "_id"));
                order = order.thenComparingInt(each -> each.key().charAt(0))
                        .thenComparingInt(Order::partition)
                        .thenComparingLong(Order::offset);
            }
            int size = 1 + random.nextInt(30);
            Map<String, Object> request =
                    new HashMap<>(Map.of("sort", sort, "size", size, "track_scores", seed % 5 == 0));
            List<String> expected =
                    matching(request).stream().sorted(order).map(Order::key).toList();

            for (int page = 0; page < (isPaged ? 3 : 1); page++) {
                JsonNode response = DATA.topics.search(Json.line(request), "a", "b");
                assertThat(keys(response))
                        .as("%s", request)
                        .isEqualTo(expected.subList(page * size, (page + 1) * size));
                request.put(
                        "search_after",
                        new Json.Raw(hits(response).getLast().get("sort").toString()));
            }
        }
    }

    @Test
    void aggregationsAreExact() {
        for (int seed = 0; seed < RUNS; seed++) {
            random = new Random(seed);
            Case aggregation = aggregation(2);
            Map<String, Object> request = new HashMap<>(Map.of("size", 0, "aggs", Map.of("x", aggregation.request())));
            JsonNode expected =
                    IndexedTopics.parse(Json.line(aggregation.result().apply(matching(request))));
            assertContains(
                    DATA.topics.search(Json.line(request), "a", "b").at("/aggregations/x"),
                    expected,
                    request.toString());
        }
    }

    private static void assertContains(JsonNode actual, JsonNode expected, String request) {
        if (expected.isObject()) {
            expected.forEachEntry((name, member) -> assertContains(actual.path(name), member, request));
        } else if (expected.isArray()) {
            assertThat(actual.size()).as(request).isEqualTo(expected.size());
            for (int i = 0; i < expected.size(); i++) assertContains(actual.get(i), expected.get(i), request);
        } else if (!(expected.isNumber() && actual.isNumber() && expected.asDouble() == actual.asDouble())) {
            assertThat(actual).as(request).isEqualTo(expected);
        }
    }

    /// Adds a query to the request.
    private List<Order> matching(Map<String, Object> request) {
        int limit = pick(List.of(2, 30, 100));
        request.put("query", Map.of("range", Map.of("dice", Map.of("lt", limit))));
        return DATA.orders.stream()
                .filter(order -> order.number("dice") < limit)
                .toList();
    }

    private Case aggregation(int depth) {
        return switch (random.nextInt(depth == 0 ? 3 : 9)) {
            case 0 -> stats(pick(NUMBERS));
            case 1 -> count("cardinality", pick(FIELDS));
            case 2 -> count("value_count", pick(FIELDS));
            case 3 -> range(pick(NUMBERS), aggregation(depth - 1));
            case 4 -> histogram(aggregation(depth - 1));
            default -> terms(pick(FIELDS), aggregation(depth - 1));
        };
    }

    private Case stats(String field) {
        String type = pick(List.of("stats", "min", "max", "sum", "avg"));
        return new Case(Map.of(type, Map.of("field", field)), orders -> {
            var stats =
                    values(orders, field).mapToDouble(value -> (Double) value).summaryStatistics();
            Map<String, Object> all =
                    new HashMap<>(Map.of("min", stats.getMin(), "max", stats.getMax(), "avg", stats.getAverage()));
            if (stats.getCount() == 0) all.replaceAll((_, _) -> new Json.Raw("null"));
            all.putAll(Map.of("count", stats.getCount(), "sum", stats.getSum()));
            return type.equals("stats") ? all : Map.of("value", all.get(type));
        });
    }

    private static Case count(String type, String field) {
        return new Case(
                Map.of(type, Map.of("field", field)),
                orders -> Map.of(
                        "value",
                        (type.equals("cardinality") ? values(orders, field).distinct() : values(orders, field))
                                .count()));
    }

    private Case range(String field, Case child) {
        int low = random.nextInt(5);
        int high = low + random.nextInt(300);
        var ranges = List.of(Map.of("to", high), Map.of("from", low, "to", high), Map.of("from", low));
        return new Case(
                Map.of("range", Map.of("field", field, "ranges", ranges), "aggs", Map.of("x", child.request())),
                orders -> Map.of(
                        "buckets",
                        ranges.stream()
                                .map(range -> bucket(
                                        (range.containsKey("from") ? low + ".0" : "*") + "-"
                                                + (range.containsKey("to") ? high + ".0" : "*"),
                                        orders.stream()
                                                .filter(order -> order.values(field).stream()
                                                        .anyMatch(value -> (Double) value
                                                                        >= range.getOrDefault("from", Integer.MIN_VALUE)
                                                                && (Double) value
                                                                        < range.getOrDefault("to", Integer.MAX_VALUE)))
                                                .toList(),
                                        child))
                                .toList()));
    }

    /// The clocks of Berlin change in these 40 days.
    private Case histogram(Case child) {
        ZoneId zone = ZoneId.of(pick(List.of("UTC", "Europe/Berlin", "Asia/Kolkata")));
        boolean isWeekly = random.nextBoolean();
        var options =
                Map.of("field", "_timestamp", "calendar_interval", isWeekly ? "week" : "1d", "time_zone", zone.getId());
        return new Case(Map.of("date_histogram", options, "aggs", Map.of("x", child.request())), orders -> {
            TreeMap<LocalDate, List<Order>> days =
                    new TreeMap<>(orders.stream().collect(Collectors.groupingBy(order -> {
                        LocalDate day =
                                LocalDate.ofInstant(Instant.ofEpochMilli((long) order.number("_timestamp")), zone);
                        return isWeekly ? day.minusDays(day.getDayOfWeek().getValue() - 1L) : day;
                    })));
            Stream<LocalDate> starts = days.isEmpty()
                    ? Stream.empty()
                    : days.firstKey().datesUntil(days.lastKey().plusDays(1), Period.ofDays(isWeekly ? 7 : 1));
            return Map.of(
                    "buckets",
                    starts.map(day -> bucket(
                                    day.atStartOfDay(zone).toInstant().toEpochMilli(),
                                    days.getOrDefault(day, List.of()),
                                    child))
                            .toList());
        });
    }

    private Case terms(String field, Case child) {
        int size = 1 + random.nextInt(8);
        boolean isByKey = random.nextInt(3) == 0;
        Map<String, Object> options = new HashMap<>(Map.of("field", field, "size", size));
        if (isByKey) options.put("order", Map.of("_key", "desc"));
        List<Object> missing =
                List.of("city", "user").contains(field) && random.nextBoolean() ? List.of("c3") : List.of();
        missing.forEach(value -> options.put("missing", value));
        return new Case(Map.of("terms", options, "aggs", Map.of("x", child.request())), orders -> {
            TreeMap<Object, List<Order>> groups = new TreeMap<>(RandomOrders::compare);
            for (Order order : orders) {
                for (Object value : Set.copyOf(order.values(field).isEmpty() ? missing : order.values(field)))
                    groups.computeIfAbsent(value, _ -> new ArrayList<>()).add(order);
            }
            var sorted = new ArrayList<>((isByKey ? groups.descendingMap() : groups).entrySet());
            if (!isByKey)
                sorted.sort(Comparator.comparingInt(group -> -group.getValue().size()));
            return Map.of(
                    "sum_other_doc_count",
                            sorted.stream()
                                    .skip(size)
                                    .mapToInt(group -> group.getValue().size())
                                    .sum(),
                    "buckets",
                            sorted.stream()
                                    .limit(size)
                                    .map(group -> bucket(group.getKey(), group.getValue(), child))
                                    .toList());
        });
    }

    private static Map<String, Object> bucket(Object key, List<Order> orders, Case child) {
        return Map.of(
                "key", key, "doc_count", orders.size(), "x", child.result().apply(orders));
    }

    private static Stream<Object> values(List<Order> orders, String field) {
        return orders.stream().flatMap(order -> order.values(field).stream());
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
