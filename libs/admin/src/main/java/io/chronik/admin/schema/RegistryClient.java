package io.chronik.admin.schema;

import io.chronik.admin.carrier.BindingRequest;
import io.chronik.protocol.Failure;
import io.chronik.protocol.Json;
import io.chronik.protocol.JsonObject;
import io.chronik.schemas.InvalidSchemaException;
import io.chronik.schemas.ParsedSchema;
import io.chronik.schemas.SchemaSource;
import io.chronik.schemas.Strictness;
import io.chronik.schemas.formats.SchemaParser;
import io.chronik.schemas.protocol.RegistryRequest;
import io.chronik.schemas.wire.SchemaId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

/// The REST API of a schema registry, Chronik's or another. It has no state of its own. Every method throws a
/// [Failure], whose cause is a [RegistryError] if the registry responded.
///
/// A version is a number or `latest`. For configs and modes, the empty subject stands for the whole registry.
public final class RegistryClient {
    public static final String LATEST = "latest";

    private static final String ALL_CONTEXTS = ":*:";
    private static final int SUBJECT_SOFT_DELETED = 40404;
    private static final int VERSION_SOFT_DELETED = 40406;

    private final RegistryCalls calls;

    public RegistryClient(RegistryTransport transport) {
        this.calls = new RegistryCalls(transport);
    }

    /// The contexts other than the default one, as prefixes such as `:.staging:`.
    public List<String> contexts() {
        return RegistryCalls.ifFound(() -> calls.paged(get("contexts"), JsonObject::scalars)).orElse(List.of()).stream()
                .filter(context -> !context.equals("."))
                .map(context -> ":" + context + ":")
                .toList();
    }

    /// The subjects of all contexts, sorted.
    public List<String> subjects(boolean includeDeleted) {
        RegistryRequest request = withDeleted(get("subjects"), includeDeleted);
        Set<String> subjects = new TreeSet<>(calls.paged(request, JsonObject::scalars));
        // Not every registry lists all contexts by default, or understands the wildcard.
        for (String context : contexts())
            subjects.addAll(calls.paged(request.withParameter("subjectPrefix", context), JsonObject::scalars));
        return List.copyOf(subjects);
    }

    /// The latest version of each subject that starts with the prefix. The empty prefix covers all contexts.
    public List<SchemaVersion> latestVersions(String subjectPrefix, boolean includeDeleted) {
        return listVersions(subjectPrefix, includeDeleted, true, SchemaVersion::subject);
    }

    /// The versions of all subjects in all contexts, including the soft-deleted ones.
    public List<SchemaVersion> allVersions() {
        return listVersions("", true, false, SchemaVersion::label);
    }

    private List<SchemaVersion> listVersions(
            String subjectPrefix, boolean includeDeleted, boolean isLatestOnly, Function<SchemaVersion, Object> key) {
        RegistryRequest request = withDeleted(get("schemas"), includeDeleted)
                .withParameter("subjectPrefix", subjectPrefix.isEmpty() ? ALL_CONTEXTS : subjectPrefix)
                .withParameter("latestOnly", Boolean.toString(isLatestOnly));
        return calls.paged(
                request,
                body -> JsonObject.parseAll(body, Integer.MAX_VALUE).stream()
                        .map(SchemaVersion::of)
                        .toList(),
                key);
    }

    public List<Integer> versions(String subject, boolean includeDeleted) {
        return calls.paged(withDeleted(get("subjects", subject, "versions"), includeDeleted), RegistryJson::integers);
    }

    public SchemaVersion version(String subject, String version, boolean includeDeleted) {
        return calls.call(
                withDeleted(get("subjects", subject, "versions", version), includeDeleted),
                RegistryClient::readVersion);
    }

    public Optional<SchemaVersion> findLatest(String subject) {
        return RegistryCalls.ifFound(() -> version(subject, LATEST, false));
    }

    /// All versions of a subject, including the soft-deleted ones. Empty if there is no such subject.
    public List<SchemaVersion> history(String subject) {
        // Older registries do not mark a version as deleted. The live versions are listed last, so that one that is
        // registered meanwhile is not mistaken for a deleted one.
        List<Integer> all = RegistryCalls.ifFound(() -> versions(subject, true)).orElse(List.of());
        Set<Integer> live =
                Set.copyOf(RegistryCalls.ifFound(() -> versions(subject, false)).orElse(List.of()));
        return all.stream()
                .sorted()
                .map(number -> version(subject, number.toString(), true).withDeleted(!live.contains(number)))
                .toList();
    }

    /// @param subject selects the context; may be empty
    public SchemaDefinition schema(SchemaId id, String subject) {
        return locate(id, subject).definition();
    }

    /// @param subject the one of the requested name in which the registry has found the schema
    record Located(SchemaDefinition definition, Optional<String> subject) {}

    Located locate(SchemaId id, String subject) {
        RegistryRequest request = switch (id) {
            case SchemaId.Guid(UUID guid) ->
                Subjects.contextOf(subject).isEmpty()
                        ? get("schemas", "guids", guid.toString())
                        : get("contexts", Subjects.contextOf(subject), "schemas", "guids", guid.toString());
            case SchemaId.Id(int number) -> {
                RegistryRequest byId = get("schemas", "ids", Integer.toString(number));
                yield subject.isEmpty() ? byId : byId.withParameter("subject", subject);
            }
        };
        return calls.call(request, body -> {
            JsonObject json = JsonObject.parse(body);
            return new Located(SchemaDefinition.of(json), json.find("subject"));
        });
    }

    /// The topic's settings that its [io.chronik.base.SchemaBinding] follows from.
    BindingRequest.Binding binding(String topic) {
        return RegistryCalls.ifFound(() -> calls.call(BindingRequest.of(topic), BindingRequest::bindingIn))
                .orElse(BindingRequest.Binding.NONE);
    }

    /// See [RegistryQueries#usages].
    List<RegistryQueries.Usage> usages(SchemaId id, String subject) {
        return new RegistryQueries(calls.transport()).usages(id, subject);
    }

    /// The highest id that a context has ever had; empty if the registry does not tell.
    ///
    /// @param context a prefix such as `:.staging:`; empty for the default context
    /// @param knownId the id of any schema in that context
    public Optional<Integer> maxId(String context, int knownId) {
        RegistryRequest request =
                get("schemas", "ids", Integer.toString(knownId)).withParameter("fetchMaxId", "true");
        try {
            return calls.call(
                    context.isEmpty() ? request : request.withParameter("subject", context),
                    body -> JsonObject.parse(body)
                            .number("maxId", -1, Integer.MAX_VALUE)
                            .map(Long::intValue));
        } catch (Failure e) {
            if (Stream.of(400, 403, 404, 405, 422, 501).anyMatch(status -> RegistryError.hasStatus(e, status)))
                return Optional.empty();
            throw e;
        }
    }

    /// The highest id that any context has ever had. Only Chronik's registry has this call.
    int maxId() {
        return calls.call(get("schemas", "max-id"), body -> RegistryJson.integer(JsonObject.parse(body), "maxId"));
    }

    /// Makes a context assign only ids above `maxId`. Only Chronik's registry has this call.
    public void reserveIds(String context, int maxId) {
        RegistryRequest request = context.isEmpty()
                ? RegistryRequest.of("PUT", "schemas", "max-id")
                : RegistryRequest.of("PUT", "contexts", context, "schemas", "max-id");
        calls.call(request.withBody(Json.line(Map.of("maxId", maxId))));
    }

    /// The ids of the schemas that refer to this version.
    public List<Integer> referencedBy(String subject, int version) {
        return calls.paged(
                get("subjects", subject, "versions", Integer.toString(version), "referencedby"),
                RegistryJson::integers);
    }

    /// The version that has this schema, unless it is deleted.
    public Optional<SchemaVersion> find(String subject, SchemaDefinition definition) {
        return RegistryCalls.ifFound(
                () -> calls.call(post(definition.fields(), "subjects", subject), RegistryClient::readVersion));
    }

    /// Registers a schema, or returns the version that already has it.
    public SchemaVersion register(String subject, SchemaDefinition definition, boolean normalize) {
        RegistryRequest request = post(definition.fields(), "subjects", subject, "versions");
        return calls.call(
                normalize ? request.withParameter("normalize", "true") : request, RegistryClient::readVersion);
    }

    /// Registers a version with its own number, id and GUID. The subject must be in the mode `IMPORT`.
    public SchemaVersion importVersion(SchemaVersion version) {
        Map<String, Object> body = version.definition().fields();
        body.put("version", version.version());
        body.put("id", version.id());
        body.put("guid", version.guid());
        body.put("deleted", version.deleted());
        return calls.call(post(body, "subjects", version.subject(), "versions"), RegistryClient::readVersion);
    }

    /// @param version empty to check against the versions that a registration would be checked against
    public CompatibilityResult check(String subject, Optional<String> version, SchemaDefinition definition) {
        RegistryRequest request = version.isEmpty()
                ? post(definition.fields(), "compatibility", "subjects", subject, "versions")
                : post(definition.fields(), "compatibility", "subjects", subject, "versions", version.get());
        return calls.call(request.withParameter("verbose", "true"), body -> {
            JsonObject result = JsonObject.parse(body);
            return new CompatibilityResult(
                    result.text("is_compatible").equals("true"),
                    JsonObject.scalars(result.find("messages").orElse("")));
        });
    }

    /// The versions that [#delete] would delete.
    ///
    /// @throws Failure if another schema refers to one of them
    public List<Integer> selectForDeletion(String subject, Optional<String> version, boolean permanent) {
        List<Integer> selected = selected(subject, version, permanent);
        for (int number : selected) {
            List<Integer> referrers =
                    RegistryCalls.ifFound(() -> referencedBy(subject, number)).orElse(List.of());
            if (!referrers.isEmpty())
                throw new Failure(
                        "version " + number + " of " + subject + " cannot be deleted, because the schema with the id "
                                + referrers.getFirst() + " refers to it");
        }
        return selected;
    }

    private List<Integer> selected(String subject, Optional<String> version, boolean permanent) {
        if (version.isEmpty()) return versions(subject, permanent);
        boolean includeDeleted = permanent && !version.get().equals(LATEST);
        return List.of(version(subject, version.get(), includeDeleted).version());
    }

    /// Deletes one version or all of them, and returns their numbers. A permanent deletion soft-deletes first.
    public List<Integer> delete(String subject, Optional<String> version, boolean permanent) {
        if (!permanent) return calls.call(deletion(subject, version), RegistryJson::integers);
        // After the soft deletion, `latest` would be another version.
        Optional<String> number = version.map(given -> given.matches("[0-9]+")
                ? given
                : Integer.toString(version(subject, given, false).version()));
        try {
            calls.call(deletion(subject, number));
        } catch (Failure e) {
            int code = RegistryError.of(e).map(RegistryError::code).orElse(0);
            if (code != SUBJECT_SOFT_DELETED && code != VERSION_SOFT_DELETED) throw e;
        }
        return calls.call(deletion(subject, number).withParameter("permanent", "true"), RegistryJson::integers);
    }

    /// The whole config as JSON text.
    ///
    /// @param inherited whether to fall back to the context's and the registry's config
    public Optional<String> config(String subject, boolean inherited) {
        return RegistryCalls.ifFound(() -> calls.call(lookup("config", subject, inherited), body -> {
            var _ = JsonObject.parse(body);
            return body;
        }));
    }

    public Optional<String> compatibility(String subject, boolean inherited) {
        return config(subject, inherited).flatMap(body -> JsonObject.parse(body).find("compatibilityLevel"));
    }

    /// Changes the fields of the config that are in `json`.
    public void updateConfig(String subject, String json) {
        calls.call(setting("PUT", "config", subject).withBody(json));
    }

    public void setCompatibility(String subject, String level) {
        updateConfig(subject, Json.line(Map.of("compatibility", level)));
    }

    /// Does nothing if the subject has no config of its own.
    public void deleteConfig(String subject) {
        var _ = RegistryCalls.ifFound(() -> calls.call(setting("DELETE", "config", subject), body -> body));
    }

    public Optional<String> mode(String subject, boolean inherited) {
        return RegistryCalls.ifFound(() -> calls.call(
                lookup("mode", subject, inherited),
                body -> JsonObject.parse(body).text("mode")));
    }

    /// @param force allows the mode `IMPORT` although schemas exist
    public void setMode(String subject, String mode, boolean force) {
        calls.call(setting("PUT", "mode", subject)
                .withParameter("force", Boolean.toString(force))
                .withBody(Json.line(Map.of("mode", mode))));
    }

    /// Does nothing if the subject has no mode of its own.
    public void deleteMode(String subject) {
        var _ = RegistryCalls.ifFound(() -> calls.call(setting("DELETE", "mode", subject), body -> body));
    }

    /// Fetches the references of a schema in the default context.
    public SchemaSource source(SchemaDefinition definition) {
        return source("", definition);
    }

    /// Fetches the references of a schema, which are relative to the context of `subject`.
    public SchemaSource source(String subject, SchemaDefinition definition) {
        return ReferenceResolver.resolve(
                reference -> version(reference.subject(), Integer.toString(reference.version()), true)
                        .definition(),
                subject,
                definition);
    }

    public ParsedSchema parse(SchemaDefinition definition) {
        return parse(source(definition));
    }

    /// Parses a schema as leniently as a registry may have.
    public static ParsedSchema parse(SchemaSource source) {
        try {
            return SchemaParser.parse(source, Strictness.LENIENT);
        } catch (InvalidSchemaException e) {
            throw new Failure("invalid schema: " + e.getMessage(), e);
        }
    }

    /// The text for people to read and compare, or the stored text if the schema or a reference cannot be read.
    public String prettyText(String subject, SchemaDefinition definition) {
        try {
            return parse(source(subject, definition)).prettyText();
        } catch (Failure unreadable) {
            return definition.text();
        }
    }

    private static SchemaVersion readVersion(String body) {
        return SchemaVersion.of(JsonObject.parse(body));
    }

    private static RegistryRequest get(String... path) {
        return RegistryRequest.of("GET", path);
    }

    private static RegistryRequest post(Map<String, Object> body, String... path) {
        return RegistryRequest.of("POST", path).withBody(Json.line(body));
    }

    private static RegistryRequest withDeleted(RegistryRequest request, boolean includeDeleted) {
        return includeDeleted ? request.withParameter("deleted", "true") : request;
    }

    private static RegistryRequest deletion(String subject, Optional<String> version) {
        return version.isEmpty()
                ? RegistryRequest.of("DELETE", "subjects", subject)
                : RegistryRequest.of("DELETE", "subjects", subject, "versions", version.get());
    }

    private static RegistryRequest lookup(String kind, String subject, boolean inherited) {
        RegistryRequest request = setting("GET", kind, subject);
        return inherited ? request.withParameter("defaultToGlobal", "true") : request;
    }

    private static RegistryRequest setting(String method, String kind, String subject) {
        return subject.isEmpty() ? RegistryRequest.of(method, kind) : RegistryRequest.of(method, kind, subject);
    }
}
