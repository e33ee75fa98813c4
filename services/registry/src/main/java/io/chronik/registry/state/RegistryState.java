package io.chronik.registry.state;

import io.chronik.schemas.InvalidSchemaException;
import io.chronik.schemas.SchemaSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Everything in the registry at one offset of its topic. Immutable, so any thread can read it; the next state shares
/// all that did not change.
///
/// Part way through a compacted log, a version can lack its schema and a reference its version. Readers treat those as
/// not found.
public final class RegistryState {
    public static final RegistryState EMPTY = new RegistryState(Tables.EMPTY);

    private final Tables tables;

    RegistryState(Tables tables) {
        this.tables = tables;
    }

    /// The state after these records. For a whole log, [StateLoader] is faster.
    ///
    /// @throws UnreadableRecordException if a record is corrupt or has a newer format
    public RegistryState apply(List<LogRecord> records) {
        if (records.isEmpty()) return this;
        TablesBuilder builder = new TablesBuilder(tables);
        for (LogRecord record : records) builder.apply(ChangeCodec.decode(record));
        return new RegistryState(builder.build());
    }

    /// An unknown subject is empty. Allocates nothing.
    public Subject subject(SubjectName name) {
        return Objects.requireNonNullElse(tables.subjects().get(name), Subject.EMPTY);
    }

    /// The subject that a name stands for: its alias, or else itself. An alias of an alias is not followed.
    public SubjectName resolveAlias(SubjectName name) {
        String alias = subject(name).config().get(RegistrySetting.ALIAS);
        return alias.isEmpty() ? name : SubjectName.parse(alias, name.context());
    }

    /// All subjects in order, including those that have only a config or a mode.
    public Stream<Map.Entry<SubjectName, Subject>> subjects() {
        return tables.subjects().entrySet().stream();
    }

    /// Like [#subjects()], for the subjects of the prefix's context whose names start with its name.
    public Stream<Map.Entry<SubjectName, Subject>> subjects(SubjectName prefix) {
        return tables.subjects().tailMap(prefix, true).entrySet().stream()
                .takeWhile(entry -> entry.getKey().context().equals(prefix.context())
                        && entry.getKey().name().startsWith(prefix.name()));
    }

    /// Every context that has ever had a schema, in order.
    public Stream<String> contexts() {
        return tables.lastIds().keySet().stream();
    }

    /// The settings that apply to a subject: each is its own, or else its context's, or else the global one.
    public Config effectiveConfig(SubjectName name) {
        return subject(SubjectName.GLOBAL)
                .config()
                .with(subject(name.wholeContext()).config().values())
                .with(subject(name).config().values());
    }

    /// The mode that applies to a subject: its own, or else its context's, or else the global one. An outer
    /// [Mode#READONLY_OVERRIDE] wins.
    public Mode effectiveMode(SubjectName name) {
        Mode effective = Mode.READWRITE;
        for (SubjectName scope : List.of(SubjectName.GLOBAL, name.wholeContext(), name)) {
            Mode mode = subject(scope).mode();
            if (mode != null && effective != Mode.READONLY_OVERRIDE) effective = mode;
        }
        return effective;
    }

    public @Nullable Schema schema(String context, int id) {
        return tables.schemas().get(new ContextualId(context, id));
    }

    /// The first of [#schemas(UUID)].
    public @Nullable Schema schema(UUID guid) {
        return schemas(guid).findFirst().orElse(null);
    }

    /// The schemas with a GUID, ordered by context and id. Equal schemas in several contexts share theirs.
    public Stream<Schema> schemas(UUID guid) {
        return schemasByHash(guid).filter(schema -> schema.guid().equals(guid));
    }

    /// The schemas that have the hash as their GUID or as their fingerprint.
    public Stream<Schema> schemasByHash(UUID hash) {
        return IndexLink.targets(tables.byHash(), hash).map(tables.schemas()::get);
    }

    /// The schema of a version, even of a soft-deleted one.
    public Optional<Schema> schemaOf(SubjectVersion at) {
        return version(at).map(version -> schema(at.subject().context(), version.id()));
    }

    public Optional<Version> version(SubjectVersion at) {
        return subject(at.subject()).version(at.version());
    }

    /// The versions that have a schema, in order.
    public Stream<SubjectVersion> users(ContextualId id, boolean includeDeleted) {
        return IndexLink.targets(tables.users(), id)
                .filter(user -> includeDeleted || !version(user).orElseThrow().deleted());
    }

    /// The schemas that refer directly to a version, in order.
    public Stream<ContextualId> referrers(SubjectVersion target) {
        return IndexLink.targets(tables.referrers(), target);
    }

    /// The highest id that the context has ever had, or 0.
    public int lastId(String context) {
        int last = Objects.requireNonNullElse(tables.lastIds().get(context), 0);
        // A skip of damaged records can take the last id, and leave its schemas.
        ContextualId highest = tables.schemas().floorKey(new ContextualId(context, Integer.MAX_VALUE));
        return highest != null && highest.context().equals(context) ? Math.max(last, highest.id()) : last;
    }

    /// A schema with the texts of everything that it refers to.
    public SchemaSource source(Schema schema) throws InvalidSchemaException {
        return source(schema.context(), schema.content());
    }

    /// Like [#source(Schema)], for a schema that need not be registered.
    public SchemaSource source(String context, SchemaContent content) throws InvalidSchemaException {
        return new SchemaSource(content.type(), content.text(), Dependencies.of(this::schemaOf, context, content));
    }

    /// The subjects from which [#source(String, SchemaContent)] takes texts.
    public Set<SubjectName> referencedSubjects(String context, SchemaContent content) throws InvalidSchemaException {
        return Dependencies.subjectsOf(this::schemaOf, context, content);
    }

    /// The subjects that have a version that is not soft-deleted.
    public int subjectCount() {
        return tables.liveSubjectCount();
    }

    public int schemaCount() {
        return tables.schemas().size();
    }

    /// Includes soft-deleted versions.
    public int versionCount() {
        return tables.users().size();
    }

    public long estimatedBytes() {
        return tables.estimatedBytes();
    }

    /// Compares all contents, which takes time in proportion to their size.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof RegistryState state && tables.equals(state.tables);
    }

    @Override
    public int hashCode() {
        return Long.hashCode(estimatedBytes());
    }
}
