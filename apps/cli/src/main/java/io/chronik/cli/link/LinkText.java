package io.chronik.cli.link;

import io.chronik.admin.link.LinkState;
import io.chronik.admin.link.LinkSummary;
import io.chronik.admin.link.ThrottleText;
import io.chronik.commands.output.Fields;
import io.chronik.commands.output.OneLine;
import io.chronik.protocol.DurationText;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The pieces of text that several `link` commands print.
final class LinkText {
    static final int FIELD_WIDTH = 13;

    private static final String UNKNOWN = "unknown";
    private static final double MAX_PLAIN_SECONDS = 120;

    private LinkText() {}

    /// The link's definition and state, one field per line.
    static void print(LinkSummary link, PrintWriter out) {
        Fields fields = new Fields(out, FIELD_WIDTH);
        fields.print("LINK", link.name());
        fields.print("STATE", link.state());
        fields.print("SOURCE", link.source() + " (" + link.security() + ")");
        String excluded = link.excludedTopics().isEmpty() ? "" : ", except " + joined(link.excludedTopics());
        fields.print("TOPICS", (link.topics().isEmpty() ? "all" : joined(link.topics())) + excluded);
        fields.print("SYNC", joined(link.synced()));
        fields.print("THROTTLE", ThrottleText.text(link.throttleBytesPerSecond()));
        fields.print("MIRRORS", mirrors(link));
        link.problems().forEach(problem -> fields.print("PROBLEM", problem));
    }

    /// Such as `3 mirroring, 1 failed`.
    static String mirrors(LinkSummary link) {
        Map<LinkState, Long> counts = link.mirrors().values().stream()
                .collect(Collectors.groupingBy(state -> state, TreeMap::new, Collectors.counting()));
        return joined(counts.entrySet().stream()
                .map(count -> count.getValue() + " " + count.getKey())
                .toList());
    }

    static String records(Optional<Long> lag) {
        return lag.map(String::valueOf).orElse(UNKNOWN);
    }

    /// Long lags also get a unit that people use.
    static String seconds(Optional<Double> lag) {
        return lag.map(seconds -> seconds < MAX_PLAIN_SECONDS
                        ? String.format(Locale.ROOT, "%.1f", seconds)
                        : seconds.longValue() + " (" + DurationText.text(Duration.ofSeconds(seconds.longValue())) + ")")
                .orElse(UNKNOWN);
    }

    static String count(long count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }

    /// Prints text that may contain names from the source, with its indentation.
    static void line(PrintWriter out, String text) {
        String content = text.stripLeading();
        out.println(" ".repeat(text.length() - content.length()) + OneLine.of(content));
    }

    private static String joined(Collection<?> items) {
        return items.stream().map(Object::toString).collect(Collectors.joining(", "));
    }
}
