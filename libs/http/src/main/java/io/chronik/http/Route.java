package io.chronik.http;

import io.chronik.host.isolation.FeatureGuard;
import io.chronik.http.protocol.Request;
import io.chronik.http.protocol.Response;
import io.chronik.protocol.cost.Costs;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// One operation of the HTTP API: method, path pattern, access level, description, parameters and handler.
///
///     Route.get("/v1/topics/{topic}", AccessLevel.READ, "Describes a topic.")
///             .with(Parameter.text("topic", "The name of the topic."))
///             .json(TopicView.class, this::describe)
///
/// A handler reports a problem by throwing `HttpError` or `Failure`. The OpenAPI document in `docs/reference` is
/// generated from these declarations. Immutable.
public final class Route {
    /// A form that the body of a successful response can have.
    ///
    /// @param record the type that a JSON body is written from; null for other bodies
    /// @param isArray whether the body is an array of `record`
    public record BodyType(String mediaType, @Nullable Class<?> record, boolean isArray) {
        public static BodyType of(String mediaType) {
            return new BodyType(mediaType, null, false);
        }

        public static BodyType json(Class<? extends Record> record) {
            return new BodyType(Response.JSON, record, false);
        }
    }

    /// The body of a route that has nothing to report: `{}`.
    public record Empty() {}

    /// The body of an action that has a dry run: a [DryRun] with its costs, or else `{}`.
    public record Effects(
            Optional<Boolean> dryRun, Optional<List<String>> effects, Optional<List<Costs.CostLine>> costs) {}

    /// Every route that destroys something has it.
    public static final Parameter DRY_RUN = Parameter.flag("dryRun", "Changes nothing, and returns what would happen.");

    private final String method;
    private final PathPattern path;
    private final AccessLevel access;
    private final String description;
    private final List<Parameter> parameters;
    private final Set<String> echoed;
    private final Map<String, String> echoedParameters;
    private final boolean isStrict;
    private final List<BodyType> bodyTypes;
    private final ErrorFormat errors;
    private final @Nullable Predicate<Request> condition;
    private final boolean allowsAnyPrefix;
    private final boolean allowsAnyHost;
    private final boolean allowsForm;
    private final @Nullable Function<String, ?> whileNotReady;
    private final Function<Call, ?> handler;
    private final FeatureGuard guard;

    private Route(Builder builder, Function<Call, ?> handler) {
        this.method = builder.method;
        this.path = builder.path;
        this.access = builder.access;
        this.description = builder.description;
        this.parameters = List.copyOf(builder.parameters);
        this.echoed = Set.copyOf(builder.echoed);
        this.echoedParameters = Collections.unmodifiableMap(new LinkedHashMap<>(builder.echoedParameters));
        this.isStrict = builder.isStrict;
        this.bodyTypes = List.copyOf(builder.bodyTypes);
        this.errors = builder.errors;
        this.condition = builder.condition;
        this.allowsAnyPrefix = builder.allowsAnyPrefix;
        this.allowsAnyHost = builder.allowsAnyHost;
        this.allowsForm = builder.allowsForm;
        this.whileNotReady = builder.whileNotReady;
        this.handler = handler;
        this.guard = FeatureGuard.REQUIRED;
        for (String name : path.parameterNames())
            if (parameters.stream().noneMatch(parameter -> parameter.name().equals(name)))
                throw new IllegalArgumentException("route " + this + " does not declare its parameter " + name);
    }

    /// `route` as one of an optional feature.
    Route(Route route, FeatureGuard guard) {
        this.method = route.method;
        this.path = route.path;
        this.access = route.access;
        this.description = route.description;
        this.parameters = route.parameters;
        this.echoed = route.echoed;
        this.echoedParameters = route.echoedParameters;
        this.isStrict = route.isStrict;
        this.bodyTypes = route.bodyTypes;
        this.errors = route.errors;
        this.condition = route.condition;
        this.allowsAnyPrefix = route.allowsAnyPrefix;
        this.allowsAnyHost = route.allowsAnyHost;
        this.allowsForm = route.allowsForm;
        this.whileNotReady = route.whileNotReady;
        this.handler = route.handler;
        this.guard = guard;
    }

    /// A route for GET, which also serves HEAD.
    public static Builder get(String path, AccessLevel access, String description) {
        return new Builder("GET", path, access, description);
    }

    public static Builder post(String path, AccessLevel access, String description) {
        return new Builder("POST", path, access, description);
    }

    public static Builder put(String path, AccessLevel access, String description) {
        return new Builder("PUT", path, access, description);
    }

    public static Builder patch(String path, AccessLevel access, String description) {
        return new Builder("PATCH", path, access, description);
    }

    public static Builder delete(String path, AccessLevel access, String description) {
        return new Builder("DELETE", path, access, description);
    }

    public String method() {
        return method;
    }

    public PathPattern path() {
        return path;
    }

    public AccessLevel access() {
        return access;
    }

    public String description() {
        return description;
    }

    public List<Parameter> parameters() {
        return parameters;
    }

    /// Whether it rejects a parameter that is neither declared nor [echoed][Builder#echoing].
    public boolean isStrict() {
        return isStrict;
    }

    Set<String> echoed() {
        return echoed;
    }

    /// The names of parameters, by their [paths in a read][Builder#echoingAs].
    Map<String, String> echoedParameters() {
        return echoedParameters;
    }

    public List<BodyType> bodyTypes() {
        return bodyTypes;
    }

    public ErrorFormat errors() {
        return errors;
    }

    FeatureGuard guard() {
        return guard;
    }

    boolean appliesTo(Request request) {
        return condition == null || condition.test(request);
    }

    boolean hasMethodOf(Request request) {
        return method.equals(request.isRead() ? "GET" : request.method());
    }

    boolean allowsAnyPrefix() {
        return allowsAnyPrefix;
    }

    boolean allowsAnyHost() {
        return allowsAnyHost;
    }

    boolean takesFormOf(Request request) {
        return allowsForm
                && request.header("Content-Type")
                        .split(";", 2)[0]
                        .strip()
                        .equalsIgnoreCase("application/x-www-form-urlencoded");
    }

    Optional<Object> resultWhileNotReady(String reason) {
        return Optional.ofNullable(whileNotReady).map(result -> result.apply(reason));
    }

    /// Returns a [Response], or a value to be sent as JSON.
    Object handle(Call call) {
        return handler.apply(call);
    }

    @Override
    public String toString() {
        return method + " " + path;
    }

    /// Collects the options of a route. The method that takes the handler completes it.
    public static final class Builder {
        private final String method;
        private final PathPattern path;
        private final AccessLevel access;
        private final String description;
        private final List<Parameter> parameters = new ArrayList<>();
        private final List<BodyType> bodyTypes = new ArrayList<>();
        private final Set<String> echoed = new HashSet<>();
        private final Map<String, String> echoedParameters = new LinkedHashMap<>();
        private boolean isStrict;
        private @Nullable Function<Call, List<String>> effects;
        private Function<Call, Costs> costs = _ -> Costs.NONE;
        private ErrorFormat errors = ErrorFormat.JSON;
        private @Nullable Predicate<Request> condition;
        private boolean allowsAnyPrefix;
        private boolean allowsAnyHost;
        private boolean allowsForm;
        private @Nullable Function<String, ?> whileNotReady;

        private Builder(String method, String path, AccessLevel access, String description) {
            this.method = method;
            this.path = new PathPattern(path);
            this.access = access;
            this.description = description;
            isStrict = access == AccessLevel.WRITE || (access == AccessLevel.SAME_ORIGIN && !method.equals("GET"));
        }

        public Builder with(Parameter... more) {
            return with(List.of(more));
        }

        public Builder with(List<Parameter> more) {
            parameters.addAll(more);
            return this;
        }

        /// Whether unknown parameters are rejected. By default, they are if the route changes something.
        public Builder strict(boolean rejectsUnknown) {
            isStrict = rejectsUnknown;
            return this;
        }

        /// Accepts and ignores the other fields of `read`, so that a client can send back what it has read.
        public Builder echoing(Class<? extends Record> read) {
            for (RecordComponent field : read.getRecordComponents()) echoed.add(field.getName());
            return this;
        }

        public Builder echoing(List<String> names) {
            echoed.addAll(names);
            return this;
        }

        /// A read has `parameter` at another path, such as `summary.partitions`. That is its default, so that an edit
        /// of the read takes effect.
        public Builder echoingAs(String parameter, String... paths) {
            for (String each : paths) echoedParameters.put(each, parameter);
            return this;
        }

        /// With [#DRY_RUN], `preview` runs in place of the [#action], and returns the [effects][DryRun#effects]. It
        /// should fail where the handler would.
        public Builder dryRun(Function<Call, List<String>> preview) {
            effects = preview;
            return with(DRY_RUN);
        }

        /// What a [#dryRun] that has passed adds to its effects.
        public Builder costs(Function<Call, Costs> ask) {
            costs = ask;
            return this;
        }

        public Builder errors(ErrorFormat format) {
            errors = format;
            return this;
        }

        /// Other requests are handled as if this route did not exist.
        public Builder onlyIf(Predicate<Request> test) {
            condition = test;
            return this;
        }

        /// Also serves the route below any path prefix that a proxy adds, and with a trailing slash. Only for probes
        /// and metrics: a proxy that publishes one path would otherwise publish the route too
        /// (`docs/design/features.md`).
        public Builder allowAnyPrefix() {
            allowsAnyPrefix = true;
            return this;
        }

        /// Skips the `Host` check of [AccessLevel#MONITORING] (`docs/design/features.md`).
        public Builder allowAnyHost() {
            allowsAnyHost = true;
            return this;
        }

        /// Also takes the parameters as a form. Another web site can make an old browser send one, so the route must
        /// not change the cluster.
        public Builder allowForm() {
            allowsForm = true;
            return this;
        }

        /// While the node is not ready, responds with `result` of the reason instead of status 503. During startup
        /// this response is sent without authentication.
        public <T extends Record> Builder whileNotReady(Class<T> type, Function<String, T> result) {
            bodyTypes.add(BodyType.json(type));
            whileNotReady = result;
            return this;
        }

        public <T extends Record> Route json(Class<T> type, Function<Call, T> handler) {
            return build(List.of(BodyType.json(type)), handler);
        }

        public <T extends Record> Route jsonArray(Class<T> element, Function<Call, List<T>> handler) {
            return build(List.of(new BodyType(Response.JSON, element, true)), handler);
        }

        /// Responds with `{}`.
        public Route action(Consumer<Call> handler) {
            Function<Call, List<String>> preview = effects;
            bodyTypes.addFirst(BodyType.json(preview == null ? Empty.class : Effects.class));
            return new Route(this, call -> {
                if (preview != null && DRY_RUN.isSet(call))
                    return new Effects(
                            Optional.of(true),
                            Optional.of(preview.apply(call)),
                            Optional.of(costs.apply(call).lines()));
                handler.accept(call);
                return new Empty();
            });
        }

        /// The route for a handler that builds the response itself, with a body of one of these types.
        public Route raw(List<BodyType> types, Function<Call, Response> handler) {
            return build(types, handler);
        }

        private Route build(List<BodyType> types, Function<Call, ?> handler) {
            if (effects != null) throw new IllegalStateException("only an action can have a preview");
            bodyTypes.addAll(0, types);
            return new Route(this, handler);
        }
    }
}
