package io.chronik.registry.api;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.chronik.registry.state.Change;
import io.chronik.registry.state.ContextualId;
import io.chronik.registry.state.Mode;
import io.chronik.registry.state.RegistryState;
import io.chronik.registry.state.Subject;
import io.chronik.registry.state.SubjectName;
import io.chronik.registry.state.SubjectVersion;
import io.chronik.registry.state.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Decides the deletion of versions. A soft deletion hides a version and keeps its schema readable by id. A permanent
/// one, which must follow a soft one, removes the version, and its schema unless another version has it.
final class VersionDeletion {
    private static final int MAX_LISTED_REFERRERS = 10;

    private final Exchange exchange;
    private final RegistryState state;
    private final SubjectName subject;
    private final boolean permanent;
    private final List<Version> versions;
    private final Set<Integer> numbers;

    private VersionDeletion(Exchange exchange, List<Version> versions) {
        this.exchange = exchange;
        this.state = exchange.state();
        this.subject = exchange.subject();
        this.permanent = exchange.flag("permanent");
        this.versions = versions;
        this.numbers = versions.stream().map(Version::number).collect(Collectors.toSet());
    }

    static RegistryDecision deleteSubject(Exchange exchange) {
        SubjectName subject = exchange.subject();
        boolean permanent = exchange.flag("permanent");
        List<Version> all = exchange.versions(true);
        List<Version> live = exchange.state().subject(subject).versions(false);
        if (permanent && !live.isEmpty()) {
            throw ErrorCode.SUBJECT_NOT_SOFT_DELETED.because("Subject '" + subject + "' was not deleted first before"
                    + " being permanently deleted. Delete it without permanent=true first.");
        }
        if (!permanent && live.isEmpty()) {
            throw ErrorCode.SUBJECT_SOFT_DELETED.because(
                    "Subject '" + subject + "' was soft deleted. Set permanent=true to delete it permanently.");
        }
        List<Version> deleted = permanent ? all : live;
        ArrayNode response = JsonNodeFactory.instance.arrayNode();
        deleted.forEach(version -> response.add(version.number()));
        return RegistryDecision.write(new VersionDeletion(exchange, deleted).changes(), response);
    }

    static RegistryDecision deleteVersion(Exchange exchange) {
        boolean permanent = exchange.flag("permanent");
        Version version = exchange.version(permanent || exchange.versionNumber() != Exchange.LATEST);
        String what = "Version " + version.number() + " of subject '" + exchange.subject() + "'";
        if (permanent && !version.deleted()) {
            throw ErrorCode.VERSION_NOT_SOFT_DELETED.because(what + " was not deleted first before being permanently"
                    + " deleted. Delete it without permanent=true first.");
        }
        if (!permanent && version.deleted()) {
            throw ErrorCode.VERSION_SOFT_DELETED.because(
                    what + " was soft deleted. Set permanent=true to delete it permanently.");
        }
        return RegistryDecision.write(
                new VersionDeletion(exchange, List.of(version)).changes(),
                JsonNodeFactory.instance.numberNode(version.number()));
    }

    private List<Change> changes() {
        exchange.requireWritable(subject);
        versions.forEach(this::requireUnreferenced);
        List<Change> changes = new ArrayList<>();
        for (Version version : versions) {
            changes.add(new Change.SetVersion(subject, version.number(), permanent ? null : version.withDeleted(true)));
        }
        if (permanent) {
            versions.stream()
                    .map(version -> new ContextualId(subject.context(), version.id()))
                    .distinct()
                    .filter(id -> !staysInUse(id))
                    .forEach(id -> changes.add(new Change.SetSchema(id, null)));
        }
        changes.addAll(clearedSettings());
        return changes;
    }

    /// A soft-deleted schema is still read by its id, so it keeps what it refers to from permanent deletion.
    private void requireUnreferenced(Version version) {
        List<String> ids = state.referrers(new SubjectVersion(subject, version.number()))
                .filter(this::staysInUse)
                .limit(MAX_LISTED_REFERRERS)
                .map(id -> id.id() + (id.context().equals(subject.context()) ? "" : " in context " + id.context()))
                .toList();
        if (ids.isEmpty()) return;
        throw ErrorCode.STILL_REFERENCED.because("One or more references exist to version " + version.number()
                + " of subject '" + subject + "', from the schemas with these ids: " + String.join(", ", ids)
                + ". Delete their versions " + (permanent ? "permanently " : "") + "first.");
    }

    private boolean staysInUse(ContextualId id) {
        return state.users(id, permanent)
                .anyMatch(user -> !user.subject().equals(subject) || !numbers.contains(user.version()));
    }

    /// The config and the mode go with the last version. An import can soft-delete all versions so far and go on.
    private List<Change> clearedSettings() {
        Subject before = state.subject(subject);
        boolean isLast = before.versions(permanent).size() == versions.size();
        if (!isLast || (!permanent && state.effectiveMode(subject) == Mode.IMPORT)) return List.of();
        return Configs.clear(state, subject);
    }
}
