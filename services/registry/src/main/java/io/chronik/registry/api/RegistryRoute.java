package io.chronik.registry.api;

import java.util.List;
import java.util.stream.Stream;

/// The calls of the REST API. Each is also served under `/contexts/{context}`, where names without a context belong to
/// that one.
public enum RegistryRoute {
    ROOT("GET /", Scope.NONE, Access.DESCRIBE, "Check that the registry responds"),
    CLUSTER_ID("GET /v1/metadata/id", Scope.NONE, Access.DESCRIBE, "Get the cluster's id"),
    SERVER_VERSION("GET /v1/metadata/version", Scope.NONE, Access.DESCRIBE, "Get the server's version"),
    SCHEMA_TYPES("GET /schemas/types", Scope.NONE, Access.DESCRIBE, "List the schema formats"),

    LIST_SCHEMAS(
            "GET /schemas?subjectPrefix&deleted&latestOnly&ruleType&offset&limit",
            Scope.FILTERED,
            Access.READ,
            "List versions with their schemas"),
    SCHEMA_BY_ID(
            "GET /schemas/ids/{id}?subject&format&referenceFormat&fetchMaxId",
            Scope.FILTERED,
            Access.READ,
            "Get a schema by its id"),
    TEXT_BY_ID(
            "GET /schemas/ids/{id}/schema?subject&format",
            Scope.FILTERED,
            Access.READ,
            "Get only the text of a schema"),
    SUBJECTS_BY_ID(
            "GET /schemas/ids/{id}/subjects?subject&deleted&offset&limit",
            Scope.FILTERED,
            Access.DESCRIBE,
            "List the subjects that have a schema"),
    VERSIONS_BY_ID(
            "GET /schemas/ids/{id}/versions?subject&deleted&offset&limit",
            Scope.FILTERED,
            Access.DESCRIBE,
            "List the versions that have a schema"),
    SCHEMA_BY_GUID("GET /schemas/guids/{guid}?format", Scope.FILTERED, Access.READ, "Get a schema by its GUID"),
    IDS_BY_GUID(
            "GET /schemas/guids/{guid}/ids?offset&limit",
            Scope.FILTERED,
            Access.DESCRIBE,
            "List the ids of a schema in all contexts"),
    MAX_ID("GET /schemas/max-id", Scope.PUBLIC_STATE, Access.READ, "Get the highest id that any context has had"),
    RESERVE_IDS(
            "PUT /schemas/max-id",
            Scope.GLOBAL,
            Access.ALTER_CONFIGS,
            "Reserve the ids up to the body's maxId, so that new schemas get higher ones"),

    LIST_SUBJECTS(
            "GET /subjects?subjectPrefix&deleted&deletedOnly&offset&limit",
            Scope.FILTERED,
            Access.DESCRIBE,
            "List subjects"),
    LIST_VERSIONS(
            "GET /subjects/{subject}/versions?deleted&deletedOnly&offset&limit",
            Scope.SUBJECT,
            Access.DESCRIBE,
            "List a subject's versions"),
    GET_VERSION(
            "GET /subjects/{subject}/versions/{version}?deleted&format&referenceFormat",
            Scope.SUBJECT,
            Access.READ,
            "Get a version by its number, or the latest"),
    VERSION_TEXT(
            "GET /subjects/{subject}/versions/{version}/schema?deleted&format",
            Scope.SUBJECT,
            Access.READ,
            "Get only the text of a version"),
    REFERENCED_BY(
            "GET /subjects/{subject}/versions/{version}/referencedby?offset&limit",
            Scope.SUBJECT,
            Access.DESCRIBE,
            "List the ids of the schemas that refer to a version"),
    LATEST_WITH_METADATA(
            "GET /subjects/{subject}/metadata?key&value&deleted&format",
            Scope.SUBJECT,
            Access.READ,
            "Get the latest version that has the given metadata properties"),
    LOOK_UP(
            "POST /subjects/{subject}?normalize&deleted&format",
            Scope.SUBJECT,
            Access.READ,
            "Find the version that has a schema"),
    REGISTER("POST /subjects/{subject}/versions?normalize&format", Scope.SUBJECT, Access.WRITE, "Register a schema"),
    DELETE_SUBJECT(
            "DELETE /subjects/{subject}?permanent", Scope.SUBJECT, Access.DELETE, "Delete all versions of a subject"),
    DELETE_VERSION(
            "DELETE /subjects/{subject}/versions/{version}?permanent",
            Scope.SUBJECT,
            Access.DELETE,
            "Delete a version"),

    CHECK_SUBJECT(
            "POST /compatibility/subjects/{subject}/versions?normalize&verbose&details",
            Scope.SUBJECT,
            Access.READ,
            "Check a schema's compatibility as a registration would"),
    CHECK_VERSION(
            "POST /compatibility/subjects/{subject}/versions/{version}?normalize&verbose&details",
            Scope.SUBJECT,
            Access.READ,
            "Check a schema's compatibility with one version"),

    GET_GLOBAL_CONFIG("GET /config", Scope.GLOBAL, Access.DESCRIBE_CONFIGS, "Get the global config"),
    SET_GLOBAL_CONFIG("PUT /config", Scope.GLOBAL, Access.ALTER_CONFIGS, "Change the global config"),
    DELETE_GLOBAL_CONFIG("DELETE /config", Scope.GLOBAL, Access.ALTER_CONFIGS, "Reset the global config"),
    GET_CONFIG(
            "GET /config/{subject}?defaultToGlobal",
            Scope.SUBJECT,
            Access.DESCRIBE_CONFIGS,
            "Get the config of a subject or a context"),
    SET_CONFIG(
            "PUT /config/{subject}",
            Scope.SUBJECT,
            Access.ALTER_CONFIGS,
            "Change the config of a subject or a context"),
    DELETE_CONFIG(
            "DELETE /config/{subject}",
            Scope.SUBJECT,
            Access.ALTER_CONFIGS,
            "Remove the config of a subject or a context"),

    GET_GLOBAL_MODE("GET /mode", Scope.GLOBAL, Access.DESCRIBE_CONFIGS, "Get the global mode"),
    SET_GLOBAL_MODE("PUT /mode?force", Scope.GLOBAL, Access.ALTER_CONFIGS, "Set the global mode"),
    DELETE_GLOBAL_MODE("DELETE /mode", Scope.GLOBAL, Access.ALTER_CONFIGS, "Reset the global mode"),
    GET_MODE(
            "GET /mode/{subject}?defaultToGlobal",
            Scope.SUBJECT,
            Access.DESCRIBE_CONFIGS,
            "Get the mode of a subject or a context"),
    SET_MODE(
            "PUT /mode/{subject}?force", Scope.SUBJECT, Access.ALTER_CONFIGS, "Set the mode of a subject or a context"),
    DELETE_MODE(
            "DELETE /mode/{subject}", Scope.SUBJECT, Access.ALTER_CONFIGS, "Remove the mode of a subject or a context"),

    LIST_CONTEXTS("GET /contexts?contextPrefix&offset&limit", Scope.FILTERED, Access.DESCRIBE, "List contexts"),
    DELETE_CONTEXT(
            "DELETE /contexts/{context}",
            Scope.GLOBAL,
            Access.ALTER_CONFIGS,
            "Remove the config and the mode of an empty context");

    /// What a route's [#access()] is checked on.
    public enum Scope {
        /// Nothing: any authenticated user can call it. It is served without the registry's state.
        NONE,
        /// Nothing either, but it reads the state.
        PUBLIC_STATE,
        /// The subject in the path. Where the path names a whole context, the same as [#GLOBAL].
        SUBJECT,
        /// Each subject in the result. A schema needs the permission on one of the subjects that have it.
        FILTERED,
        /// The registry as a whole.
        GLOBAL
    }

    /// A query parameter.
    public record Parameter(String name) {
        public String description() {
            return switch (name) {
                case "contextPrefix" -> "the start of the contexts to list, with the leading dot";
                case "defaultToGlobal" -> "true returns the value that applies, even if it is inherited";
                case "deleted" -> "true includes soft-deleted versions";
                case "deletedOnly" -> "true lists only what is soft-deleted";
                case "details" -> "true adds the reasons as problems, each with its version, path, reason and fix";
                case "fetchMaxId" -> "true adds the highest id of the context as maxId";
                case "force" -> "true allows the mode IMPORT although subjects exist";
                case "format" -> "another form of the text: resolved for Avro, serialized for Protobuf";
                case "key" -> "the name of a metadata property; can be repeated";
                case "latestOnly" -> "true lists only the latest version of each subject";
                case "limit" -> "the most results to return; all by default";
                case "normalize" -> "true ignores differences in order that have no meaning";
                case "offset" -> "the number of results to skip";
                case "permanent" -> "true removes what was soft-deleted before";
                case "referenceFormat" -> "qualified adds the context to the subjects of references";
                case "ruleType" -> "lists only schemas that have a rule of this type";
                case "subject" -> "a subject, or a context such as :.staging:, in which to look for the id";
                case "subjectPrefix" -> "the start of the subjects to list; :*: stands for all contexts";
                case "value" -> "the value of the property that the key at the same position names";
                case "verbose" -> "true adds the reasons as messages";
                default -> throw new IllegalArgumentException("Unknown parameter " + name);
            };
        }
    }

    private final String method;
    private final String pattern;
    private final String query;
    private final Scope scope;
    private final Access access;
    private final String description;

    /// @param requestLine `METHOD /pattern?parameter&parameter`
    RegistryRoute(String requestLine, Scope scope, Access access, String description) {
        String[] parts = requestLine.split("[ ?]", -1);
        this.method = parts[0];
        this.pattern = parts[1];
        this.query = parts.length > 2 ? parts[2] : "";
        this.scope = scope;
        this.access = access;
        this.description = description;
    }

    public String method() {
        return method;
    }

    /// The path, with variables in braces.
    public String pattern() {
        return pattern;
    }

    public List<Parameter> parameters() {
        return query.isEmpty()
                ? List.of()
                : Stream.of(query.split("&")).map(Parameter::new).toList();
    }

    public Scope scope() {
        return scope;
    }

    public Access access() {
        return access;
    }

    public String description() {
        return description;
    }

    /// Whether the call can change the state, so that only the leader may decide it.
    public boolean writes() {
        return access == Access.WRITE || access == Access.DELETE || access == Access.ALTER_CONFIGS;
    }
}
