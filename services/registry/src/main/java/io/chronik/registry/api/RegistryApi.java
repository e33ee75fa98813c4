package io.chronik.registry.api;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.chronik.registry.state.CompatibilityLevel;
import io.chronik.registry.state.Config;
import io.chronik.registry.state.IdLosses;
import io.chronik.registry.state.RegistrySetting;
import io.chronik.registry.state.RegistryState;
import io.chronik.registry.state.SubjectName;
import io.chronik.schemas.protocol.RegistryRequest;
import java.util.Map;

/// Authorizes and decides requests. It has no state besides the caches of [CachingSchemaParser], and is thread-safe.
///
/// The records of a write are valid only directly after the state that it was decided on. To keep parsing out of a
/// lock, decide the write on any thread, and decide it again under the lock if the state has changed meanwhile: the
/// second time, the parsed schemas and their comparisons are cached.
public final class RegistryApi {
    private final CachingSchemaParser schemas;
    private final Identity identity;
    private final Config defaults;

    public RegistryApi(CachingSchemaParser schemas, Identity identity) {
        this(schemas, identity, CompatibilityLevel.BACKWARD);
    }

    /// @param defaultLevel applies where no level is set through the API
    public RegistryApi(CachingSchemaParser schemas, Identity identity, CompatibilityLevel defaultLevel) {
        this.defaults = new Config(Map.of(RegistrySetting.COMPATIBILITY_LEVEL, defaultLevel.name()));
        this.schemas = schemas;
        this.identity = identity;
    }

    /// Bad input gets an error response, never an exception.
    ///
    /// @param nowMs the timestamp of a new version
    public RegistryDecision handle(RegistryRequest request, RegistryState state, Permissions permissions, long nowMs) {
        return handle(request, state, IdLosses.NONE, permissions, nowMs);
    }

    /// Handles a request in a cluster that may have lost schemas.
    public RegistryDecision handle(
            RegistryRequest request, RegistryState state, IdLosses losses, Permissions permissions, long nowMs) {
        try {
            RegistryCall call = Routes.match(request).orElseThrow(() -> Routes.unmatched(request));
            Exchange exchange = new Exchange(request, call, state, losses, defaults, schemas, permissions, nowMs);
            authorize(exchange);
            UrlParameterCheck.check(request, call.route());
            return decide(exchange);
        } catch (Rejection rejection) {
            return RegistryDecision.reply(rejection.response());
        }
    }

    private static void authorize(Exchange exchange) {
        RegistryRoute route = exchange.call().route();
        Access access = route.access();
        switch (route.scope()) {
            case NONE, PUBLIC_STATE, FILTERED -> {}
            case GLOBAL -> exchange.authorize(access, SubjectName.GLOBAL);
            case SUBJECT -> {
                // An empty segment must not reach the global config by a subject's route.
                if (exchange.variable("subject").isEmpty()) RegistryLimits.checkSubject(exchange.scope());
                boolean isSetting = access == Access.DESCRIBE_CONFIGS || access == Access.ALTER_CONFIGS;
                exchange.authorize(access, isSetting ? exchange.scope() : exchange.subject());
            }
        }
    }

    private RegistryDecision decide(Exchange exchange) {
        return switch (exchange.call().route()) {
            case ROOT -> RegistryDecision.reply(JsonNodeFactory.instance.objectNode());
            case CLUSTER_ID -> clusterId();
            case SERVER_VERSION -> serverVersion();
            case SCHEMA_TYPES -> SchemaReads.types();
            case LIST_SCHEMAS -> SchemaReads.list(exchange);
            case SCHEMA_BY_ID -> SchemaReads.byId(exchange);
            case TEXT_BY_ID -> SchemaReads.textById(exchange);
            case SUBJECTS_BY_ID -> SchemaReads.subjectsById(exchange);
            case VERSIONS_BY_ID -> SchemaReads.versionsById(exchange);
            case SCHEMA_BY_GUID -> SchemaReads.byGuid(exchange);
            case IDS_BY_GUID -> SchemaReads.idsByGuid(exchange);
            case MAX_ID -> SchemaReads.maxId(exchange);
            case RESERVE_IDS -> Contexts.reserveIds(exchange);
            case LIST_SUBJECTS -> SubjectReads.list(exchange);
            case LIST_VERSIONS -> SubjectReads.versions(exchange);
            case GET_VERSION -> SubjectReads.version(exchange);
            case VERSION_TEXT -> SubjectReads.text(exchange);
            case REFERENCED_BY -> SubjectReads.referencedBy(exchange);
            case LATEST_WITH_METADATA -> SubjectReads.latestWithMetadata(exchange);
            case LOOK_UP -> SubjectReads.lookUp(exchange);
            case REGISTER -> Registration.register(exchange);
            case DELETE_SUBJECT -> VersionDeletion.deleteSubject(exchange);
            case DELETE_VERSION -> VersionDeletion.deleteVersion(exchange);
            case CHECK_SUBJECT -> Compatibility.checkSubject(exchange);
            case CHECK_VERSION -> Compatibility.checkVersion(exchange);
            case GET_GLOBAL_CONFIG, GET_CONFIG -> Configs.get(exchange);
            case SET_GLOBAL_CONFIG, SET_CONFIG -> Configs.set(exchange);
            case DELETE_GLOBAL_CONFIG, DELETE_CONFIG -> Configs.delete(exchange);
            case GET_GLOBAL_MODE, GET_MODE -> Modes.get(exchange);
            case SET_GLOBAL_MODE, SET_MODE -> Modes.set(exchange);
            case DELETE_GLOBAL_MODE, DELETE_MODE -> Modes.delete(exchange);
            case LIST_CONTEXTS -> Contexts.list(exchange);
            case DELETE_CONTEXT -> Contexts.delete(exchange);
        };
    }

    private RegistryDecision clusterId() {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("id", identity.clusterId());
        ObjectNode scope = json.putObject("scope");
        scope.putArray("path");
        scope.putObject("clusters")
                .put("kafka-cluster", identity.clusterId())
                .put("schema-registry-cluster", "schema-registry");
        return RegistryDecision.reply(json);
    }

    private RegistryDecision serverVersion() {
        return RegistryDecision.reply(JsonNodeFactory.instance
                .objectNode()
                .put("version", identity.version())
                .put("commitId", ""));
    }
}
