package io.chronik.admin.backup;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Why the objects of some partitions cannot be relied on for a restore from the cluster's store.
///
/// @param partitions how many have this issue
/// @param detail about one of them. It names no topic, and may be empty.
public record ObjectIssue(Kind kind, int partitions, String detail) {
    public enum Kind {
        /// A check that was asked for has not ended yet. This is no problem unless `detail` says why it fails.
        UNCHECKED,
        /// Objects are missing or damaged, and the log has their records.
        REPAIRING,
        /// Objects are missing or damaged, and the log does not have their records.
        LOST,
        /// Restored objects are still in another store.
        FOREIGN
    }

    /// One issue for each kind.
    public static List<ObjectIssue> merged(Stream<ObjectIssue> issues) {
        Map<Kind, ObjectIssue> byKind = new EnumMap<>(Kind.class);
        issues.forEach(issue -> byKind.merge(
                issue.kind,
                issue,
                (one, other) -> new ObjectIssue(
                        one.kind,
                        one.partitions + other.partitions,
                        one.detail.isEmpty() ? other.detail : one.detail)));
        return List.copyOf(byKind.values());
    }

    /// Whether the cluster is working on one of them.
    public static boolean anyPending(List<ObjectIssue> issues) {
        return issues.stream().anyMatch(issue -> issue.kind != Kind.LOST);
    }

    public static List<String> problems(List<ObjectIssue> issues) {
        return issues.stream().flatMap(issue -> issue.problem().stream()).toList();
    }

    /// A sentence for the operator.
    public Optional<String> problem() {
        if (kind == Kind.UNCHECKED && detail.isEmpty()) return Optional.empty();
        String objects = "objects of " + partitions + (partitions == 1 ? " partition" : " partitions");
        String text = switch (kind) {
            case UNCHECKED -> " cannot be checked or repaired";
            case REPAIRING -> " are missing or damaged in the store, and are being uploaded again";
            case LOST ->
                " are missing or damaged in the store, and cannot be uploaded again. Restore them from"
                        + " the bucket's versions, or delete those records";
            case FOREIGN ->
                " are still being copied from the store that they were restored from. Keep that store,"
                        + " because this cluster has no backup of its own of those records yet";
        };
        return Optional.of(objects + text + (detail.isEmpty() ? "" : ": " + detail));
    }
}
