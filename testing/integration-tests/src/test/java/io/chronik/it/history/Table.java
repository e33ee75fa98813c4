package io.chronik.it.history;

import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;

/// The outcome of every cell. Thread-safe.
final class Table {
    private static final int MAX_CAUSE_LENGTH = 700;

    private final Map<String, Map<Follower, String>> failures = new LinkedHashMap<>();

    /// The rows whose event could not be staged, so that none of their cells has passed.
    private final Map<String, String> broken = new LinkedHashMap<>();

    synchronized void addRow(String row) {
        failures.putIfAbsent(row, new EnumMap<>(Follower.class));
    }

    synchronized void fail(String row, Follower follower, Throwable cause) {
        failures.computeIfAbsent(row, _ -> new EnumMap<>(Follower.class)).putIfAbsent(follower, describe(cause));
    }

    synchronized void failRow(String row, Throwable cause) {
        broken.putIfAbsent(row, describe(cause));
    }

    synchronized void assertPassed() {
        System.out.println("cluster: events against followers: " + summary());
        if (!broken.isEmpty() || !failures.values().stream().allMatch(Map::isEmpty))
            throw new AssertionError(toString());
    }

    private static String describe(Throwable cause) {
        cause.printStackTrace();
        String text = String.valueOf(cause).replaceAll("\\s+", " ").replaceAll("(java|org)\\.[a-z.]+\\.(?=[A-Z])", "");
        return text.substring(0, Math.min(text.length(), MAX_CAUSE_LENGTH));
    }

    private String summary() {
        return "%d of %d cells failed, and %d of %d rows could not be staged"
                .formatted(
                        failures.values().stream().mapToInt(Map::size).sum(),
                        failures.size() * Follower.values().length,
                        broken.size(),
                        failures.size());
    }

    @Override
    public synchronized String toString() {
        int width = failures.keySet().stream().mapToInt(String::length).max().orElse(0) + 2;
        StringBuilder text = new StringBuilder(summary() + "\n");
        StringBuilder indent = new StringBuilder(" ".repeat(width));
        for (Follower follower : Follower.values()) {
            text.append(indent).append(follower).append('\n');
            indent.append("| ");
        }
        failures.forEach((row, cells) -> {
            text.append(row).append(" ".repeat(width - row.length()));
            for (Follower follower : Follower.values())
                text.append(cells.containsKey(follower) ? "X " : broken.containsKey(row) ? "? " : ". ");
            text.append('\n');
        });
        broken.forEach((row, cause) -> text.append("\n%s could not be staged: %s".formatted(row, cause)));
        failures.forEach((row, cells) ->
                cells.forEach((follower, cause) -> text.append("\n%s, %s: %s".formatted(row, follower, cause))));
        return text.toString();
    }
}
