package io.chronik.links.supervisor;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.LinkCommand;
import io.chronik.metadata.link.LinkSync.Problem;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// What the last attempt at each of a supervisor's jobs ran into. It is kept in the metadata, so that any node can
/// report it. A text must not change while its cause stays the same, or every attempt would write to the log.
final class LinkProblems {
    private static final int MAX_PER_JOB = 10;
    private static final int MAX_CHARS = 600;

    /// The jobs, in the order in which problems are shown.
    enum Job {
        SOURCE,
        PROMOTION,
        GROWTH,
        TOPICS,
        CONFIGS,
        GROUPS,
        DUE_HEADERS,
        ACCESS,

        /// What an earlier controller has found, until this one has read the source.
        EARLIER
    }

    private final Map<Job, List<Problem>> byJob = new EnumMap<>(Job.class);

    void set(Job job, List<Problem> problems) {
        List<Problem> kept = new ArrayList<>();
        problems.stream()
                .limit(MAX_PER_JOB)
                .map(problem -> new Problem(problem.topic(), shortened(problem.text())))
                .forEach(kept::add);
        if (problems.size() > MAX_PER_JOB)
            kept.add(Problem.ofLink("There are " + (problems.size() - MAX_PER_JOB) + " more problems of this kind."));
        byJob.put(job, kept);
    }

    /// Takes over what the metadata has. A source that is lost cannot tell it again.
    void inherit(List<Problem> stored) {
        set(Job.GROWTH, SourceGrowth.among(stored));
        byJob.put(Job.EARLIER, stored);
    }

    void add(Job job, List<Problem> more) {
        set(
                job,
                Stream.concat(byJob.getOrDefault(job, List.of()).stream(), more.stream())
                        .toList());
    }

    void setTexts(Job job, List<String> problems) {
        set(job, problems.stream().map(Problem::ofLink).toList());
    }

    void clear(Job... jobs) {
        for (Job job : jobs) byJob.remove(job);
    }

    List<Problem> all() {
        return byJob.values().stream().flatMap(List::stream).distinct().toList();
    }

    /// Empty if the metadata has `problems` already.
    static List<Command> commands(ClusterImage image, String link, List<Problem> problems) {
        return image.links().syncOf(link).problems().equals(problems)
                ? List.of()
                : List.of(new LinkCommand.SetLinkProblems(link, problems));
    }

    /// The text may hold names from the source, and health findings are separated by line ends.
    static String shortened(String text) {
        String line = text.replaceAll("\\p{Cc}", " ");
        int end = line.offsetByCodePoints(0, Math.min(MAX_CHARS, line.codePointCount(0, line.length())));
        return end == line.length() ? line : line.substring(0, end) + "...";
    }
}
