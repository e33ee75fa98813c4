package io.chronik.console.records;

import io.chronik.protocol.Failure;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// A partition and an offset in it. A list of them is written as `0:17,1:4`.
record RecordPosition(int partition, long offset) {
    private static final Pattern TEXT = Pattern.compile("([0-9]{1,9}):([0-9]{1,18})");

    static RecordPosition parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) throw new Failure("'" + text + "' is not PARTITION:OFFSET");
        return new RecordPosition(Integer.parseInt(parts.group(1)), Long.parseLong(parts.group(2)));
    }

    static List<RecordPosition> parseAll(String text) {
        return text.isEmpty()
                ? List.of()
                : Pattern.compile(",")
                        .splitAsStream(text)
                        .map(RecordPosition::parse)
                        .toList();
    }

    static String text(Map<Integer, Long> offsets) {
        return offsets.entrySet().stream()
                .map(each -> each.getKey() + ":" + each.getValue())
                .collect(Collectors.joining(","));
    }
}
