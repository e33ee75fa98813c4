package io.chronik.it.requests;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// Counts the errors that a node has logged by kind, ignoring ids, numbers and names.
final class LoggedErrors {
    private static final Pattern PARTICULARS = Pattern.compile("[\\w-]{22}(-\\d+)?|-?\\d+|/\\S+");

    private LoggedErrors() {}

    static List<String> in(List<String> logLines) {
        Map<String, Integer> counts = new TreeMap<>();
        Map<String, String> examples = new TreeMap<>();
        for (String line : logLines) {
            if (line.contains(" ERROR ")) {
                String kind = PARTICULARS.matcher(line).replaceAll("#");
                counts.merge(kind, 1, Integer::sum);
                examples.putIfAbsent(kind, line);
            }
        }
        return examples.entrySet().stream()
                .map(entry -> counts.get(entry.getKey()) + " x " + entry.getValue())
                .toList();
    }
}
