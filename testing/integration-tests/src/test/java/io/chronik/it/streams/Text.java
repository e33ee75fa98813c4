package io.chronik.it.streams;

import io.chronik.it.files.OtherClients;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/// The dictionary WordNet: 21.8 MB of English, a line for each meaning.
record Text(List<String> lines) {
    private static final String FOLDER = "net/sf/extjwnl/data/wordnet/wn31/data.";

    /// From the package that was installed with Kafka Streams.
    static Text wordNet() {
        List<String> lines = new ArrayList<>();
        try {
            String jar = Stream.of(OtherClients.classPath("streams").split(File.pathSeparator))
                    .filter(entry -> entry.contains("extjwnl-data"))
                    .findFirst()
                    .orElseThrow();
            try (ZipFile zip = new ZipFile(jar)) {
                for (String kind : List.of("noun", "verb", "adj", "adv")) {
                    try (var bytes = zip.getInputStream(zip.getEntry(FOLDER + kind))) {
                        new String(bytes.readAllBytes(), StandardCharsets.UTF_8)
                                .lines()
                                .forEach(lines::add);
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new Text(lines);
    }

    long bytes() {
        return lines.stream()
                .mapToLong(line -> line.getBytes(StandardCharsets.UTF_8).length + 1)
                .sum();
    }

    /// How often each word is there.
    Map<String, Long> count() {
        Map<String, Long> counts = new HashMap<>();
        for (String line : lines) {
            int end = 0;
            for (int at = 0; at <= line.length(); at++) {
                if (at < line.length() && Character.isLetter(line.charAt(at))) continue;
                if (at > end) counts.merge(line.substring(end, at).toLowerCase(Locale.ROOT), 1L, Long::sum);
                end = at + 1;
            }
        }
        return counts;
    }
}
