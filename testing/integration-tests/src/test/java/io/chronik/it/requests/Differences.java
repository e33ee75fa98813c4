package io.chronik.it.requests;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.ApiKeys;

/// Collects unexplained differences between the error codes that two brokers returned, one entry for each kind.
final class Differences {
    private record Kind(ApiKeys key, List<String> chronik, List<String> kafka) {
        @Override
        public String toString() {
            return "%s: Chronik %s, Kafka %s".formatted(key, chronik, kafka);
        }
    }

    private static final class Seen {
        final TreeSet<Short> versions = new TreeSet<>();
        int count;
        Request smallest;

        Seen(Request first) {
            smallest = first;
        }
    }

    private static final int SHOWN = 8;

    private final IntendedDifferences reasons = IntendedDifferences.read();
    private final Map<Kind, Seen> seen = new TreeMap<>(Comparator.comparing(Kind::toString));

    /// What is asked twice is answered twice here and once by Kafka, with one of the two codes.
    ///
    /// @param before what changed the two nodes before
    /// @return whether they differ, explained or not
    boolean add(Request request, List<String> chronik, List<String> kafka, List<Request> before) {
        if (chronik.equals(kafka)) {
            return false;
        }
        Kind kind = new Kind(request.key(), without(chronik, kafka), without(kafka, chronik));
        if ((request.repeats() && kind.kafka.isEmpty()) || reasons.explain(kind.key, kind.chronik, kind.kafka)) {
            return true;
        }
        Seen entry = seen.computeIfAbsent(kind, first -> {
            System.out.printf("%s%n  %s%n  %s%n", first, request, request.text());
            before.subList(Math.max(0, before.size() - SHOWN), before.size())
                    .forEach(earlier -> System.out.println("    after " + earlier + " " + earlier.text()));
            return new Seen(request);
        });
        entry.count++;
        entry.versions.add(request.version());
        if (request.frame().length < entry.smallest.frame().length) {
            entry.smallest = request;
        }
        return true;
    }

    /// What is in `some` and not in `others`.
    private static List<String> without(List<String> some, List<String> others) {
        List<String> left = new ArrayList<>(some);
        left.removeAll(others);
        return left;
    }

    boolean isEmpty() {
        return seen.isEmpty();
    }

    @Override
    public String toString() {
        return seen.entrySet().stream()
                .map(entry -> "%s%n  %d times, versions %s%n  %s%n  %s"
                        .formatted(
                                entry.getKey(),
                                entry.getValue().count,
                                entry.getValue().versions,
                                entry.getValue().smallest,
                                entry.getValue().smallest.text()))
                .collect(Collectors.joining(System.lineSeparator()));
    }
}
