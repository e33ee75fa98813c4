package io.chronik.cli.link;

import io.chronik.admin.link.TopicPatterns;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/// `--topics`, which limits a command to some topics of a link.
final class TopicsOption {
    @Option(
            names = {"--topics", "--topic"},
            paramLabel = "PATTERN",
            description = "Only these topics of the link (default: all). Names, wildcards or regular expressions,"
                    + " separated by commas.")
    private List<String> given = new ArrayList<>();

    /// Empty for the whole link.
    List<String> patterns() {
        return split(given);
    }

    static List<String> split(List<String> values) {
        return values.stream()
                .flatMap(value -> TopicPatterns.split(value).stream())
                .toList();
    }
}
