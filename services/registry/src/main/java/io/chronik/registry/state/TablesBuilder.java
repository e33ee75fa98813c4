package io.chronik.registry.state;

import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/// Applies changes to [Tables], and keeps the indexes and totals in step. Each change takes out what the key's old
/// value contributed and puts in what the new one does, so no change depends on another key.
final class TablesBuilder {
    private TreePMap<SubjectName, Subject> subjects;
    private TreePMap<ContextualId, Schema> schemas;
    private TreePMap<String, Integer> lastIds;
    private TreePSet<IndexLink<UUID, ContextualId>> byHash;
    private TreePSet<IndexLink<ContextualId, SubjectVersion>> users;
    private TreePSet<IndexLink<SubjectVersion, ContextualId>> referrers;
    private int liveSubjectCount;
    private long estimatedBytes;

    TablesBuilder(Tables from) {
        subjects = from.subjects();
        schemas = from.schemas();
        lastIds = from.lastIds();
        byHash = from.byHash();
        users = from.users();
        referrers = from.referrers();
        liveSubjectCount = from.liveSubjectCount();
        estimatedBytes = from.estimatedBytes();
    }

    void apply(Change change) {
        switch (change) {
            case Change.SetSchema(ContextualId id, Schema schema) -> setSchema(id, schema);
            case Change.SetVersion(SubjectName name, int number, Version version) -> setVersion(name, number, version);
            case Change.SetConfig(SubjectName name, Config config) -> {
                Subject old = subject(name);
                replace(name, old, old.withConfig(config));
            }
            case Change.SetMode(SubjectName name, Mode mode) -> {
                Subject old = subject(name);
                replace(name, old, old.withMode(mode));
            }
            case Change.SetLastId(String context, int id) -> {
                if (!lastIds.containsKey(context)) estimatedBytes += HeapCosts.ofContext(context);
                lastIds = lastIds.plus(context, id);
            }
        }
    }

    Tables build() {
        return new Tables(subjects, schemas, lastIds, byHash, users, referrers, liveSubjectCount, estimatedBytes);
    }

    private void setSchema(ContextualId id, @Nullable Schema schema) {
        Schema old = schemas.get(id);
        if (old != null) {
            schemas = schemas.minus(id);
            byHash = byHash.minusAll(Tables.hashLinks(id, old));
            referrers = referrers.minusAll(Tables.referrerLinks(id, old));
            estimatedBytes -= HeapCosts.of(old);
        }
        if (schema != null) {
            schemas = schemas.plus(id, schema);
            byHash = byHash.plusAll(Tables.hashLinks(id, schema));
            referrers = referrers.plusAll(Tables.referrerLinks(id, schema));
            estimatedBytes += HeapCosts.of(schema);
        }
    }

    private void setVersion(SubjectName decodedName, int number, @Nullable Version version) {
        Map.Entry<SubjectName, Subject> entry = subjects.ceilingEntry(decodedName);
        boolean exists = entry != null && entry.getKey().equals(decodedName);
        // All versions of a subject share one copy of its name.
        SubjectName name = exists ? entry.getKey() : decodedName;
        Subject old = exists ? entry.getValue() : Subject.EMPTY;

        Version replaced = old.version(number).orElse(null);
        if (replaced != null) users = users.minus(Tables.userLink(name, replaced));
        if (version != null) users = users.plus(Tables.userLink(name, version));
        replace(name, old, old.withVersion(number, version));
    }

    private Subject subject(SubjectName name) {
        return Objects.requireNonNullElse(subjects.get(name), Subject.EMPTY);
    }

    private void replace(SubjectName name, Subject old, Subject changed) {
        subjects = changed.isEmpty() ? subjects.minus(name) : subjects.plus(name, changed);
        liveSubjectCount += (changed.isLive() ? 1 : 0) - (old.isLive() ? 1 : 0);
        estimatedBytes += HeapCosts.of(name, changed) - HeapCosts.of(name, old);
    }
}
