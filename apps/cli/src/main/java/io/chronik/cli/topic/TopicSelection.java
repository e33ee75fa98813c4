package io.chronik.cli.topic;

import io.chronik.commands.client.NamePattern;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.TopicListing;

/// Resolves a command's topic arguments, which are exact names or regular expressions for whole names.
final class TopicSelection {
    private TopicSelection() {}

    /// The names as given or, with `regex`, the sorted names of the existing topics that match any of them.
    /// Internal topics match only if `internal` is set. Fails if nothing matches.
    static List<String> names(Admin admin, List<String> given, boolean regex, boolean internal) {
        if (!regex) {
            return given.stream().distinct().toList();
        }
        List<Pattern> patterns = patterns(given);
        List<String> names = listings(admin, internal).stream()
                .map(TopicListing::name)
                .filter(name -> matches(patterns, name))
                .sorted()
                .toList();
        if (names.isEmpty()) {
            throw new Failure("no topic matches " + String.join(", ", given));
        }
        return names;
    }

    static Collection<TopicListing> listings(Admin admin, boolean internal) {
        return AdminResults.await(
                admin.listTopics(new ListTopicsOptions().listInternal(internal)).listings());
    }

    static List<Pattern> patterns(List<String> expressions) {
        return expressions.stream().map(NamePattern::of).toList();
    }

    static boolean matches(List<Pattern> patterns, String name) {
        return patterns.isEmpty()
                || patterns.stream().anyMatch(p -> p.matcher(name).matches());
    }
}
