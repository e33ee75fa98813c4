package io.chronik.cli.apply;

import io.chronik.metadata.share.DelaySettings;
import io.chronik.protocol.deadletter.DeadLetter;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The holds of a share group that depend on its settings. Pure.
enum JobHold {
    DELAYED_JOBS,
    HELD_BACK_JOBS,
    RETRIED_JOBS,
    FAILED_JOBS,
    REDRIVEN_JOBS;

    /// As a node reports it.
    String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// Those that a change of the group's own settings can end.
    static Set<JobHold> ended(Map<String, String> before, Map<String, String> after) {
        if (holdsJobs(before) && !holdsJobs(after)) return EnumSet.allOf(JobHold.class);
        Set<JobHold> ended = EnumSet.noneOf(JobHold.class);
        for (JobHold hold : values()) {
            Optional<String> basis = hold.basis(before);
            if (basis.isPresent() && !basis.equals(hold.basis(after))) ended.add(hold);
        }
        return ended;
    }

    /// The value on which this hold rests. Empty if the settings ask for no such hold.
    private Optional<String> basis(Map<String, String> settings) {
        Optional<String> deadLetters = value(settings, DeadLetter.TOPIC_SETTING);
        return switch (this) {
            case DELAYED_JOBS -> DelaySettings.dueHeader(settings);
            case HELD_BACK_JOBS ->
                value(settings, "chronik.share.key.order.enable")
                        .filter(Boolean::parseBoolean)
                        .map(_ -> "");
            case RETRIED_JOBS ->
                value(settings, "chronik.share.retry.backoff.ms")
                        .filter(ms -> !ms.matches("[-+]?0+"))
                        .map(_ -> "");
            case FAILED_JOBS -> deadLetters.map(_ -> "");
            // A dead letter without a copy holds its original.
            case REDRIVEN_JOBS ->
                value(settings, "errors.deadletterqueue.copy.record.enable")
                        .filter(copies -> !Boolean.parseBoolean(copies))
                        .flatMap(_ -> deadLetters);
        };
    }

    /// Nodes hold nothing for any other group, even if its jobs still wait.
    private static boolean holdsJobs(Map<String, String> settings) {
        return value(settings, DeadLetter.TOPIC_SETTING).isPresent()
                || settings.keySet().stream().anyMatch(name -> name.startsWith("chronik.share."));
    }

    private static Optional<String> value(Map<String, String> settings, String name) {
        return Optional.of(settings.getOrDefault(name, "").strip()).filter(value -> !value.isEmpty());
    }
}
