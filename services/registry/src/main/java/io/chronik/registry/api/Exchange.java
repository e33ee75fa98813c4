package io.chronik.registry.api;

import io.chronik.registry.state.Config;
import io.chronik.registry.state.ContextualId;
import io.chronik.registry.state.IdLosses;
import io.chronik.registry.state.Mode;
import io.chronik.registry.state.RegistryState;
import io.chronik.registry.state.Schema;
import io.chronik.registry.state.Subject;
import io.chronik.registry.state.SubjectName;
import io.chronik.registry.state.Version;
import io.chronik.schemas.protocol.RegistryRequest;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Stream;

/// One request with everything that deciding it needs, and the meaning of its path variables and query parameters.
record Exchange(
        RegistryRequest request,
        RegistryCall call,
        RegistryState state,
        IdLosses losses,
        Config defaults,
        CachingSchemaParser schemas,
        Permissions permissions,
        long nowMs) {

    /// The prefix that stands for every context in a list of subjects.
    static final String ALL_CONTEXTS = ":*:";

    /// The version number that stands for the latest.
    static final int LATEST = -1;

    /// Another name for the global config and mode.
    private static final SubjectName GLOBAL_CONTEXT = new SubjectName(".__GLOBAL", "");

    String variable(String name) {
        return call.variables().getOrDefault(name, "");
    }

    /// Whose config or mode the path names: a subject's, a context's, or the global one.
    SubjectName scope() {
        SubjectName scope = SubjectName.parse(variable("subject"), call.context());
        if (IdLosses.isMark(scope))
            throw ErrorCode.INVALID_SUBJECT.because("This subject is reserved. Use another name.");
        return scope.equals(GLOBAL_CONTEXT) ? SubjectName.GLOBAL : scope;
    }

    /// The subject whose versions the path names, which is the target if the name is an alias.
    SubjectName subject() {
        return state.resolveAlias(scope());
    }

    /// The highest id that `context` may have used.
    int lastId(String context) {
        return (int) Math.min(losses.lastId(state, context), Integer.MAX_VALUE);
    }

    /// The settings that apply to a subject or a context.
    Config config(SubjectName target) {
        return defaults.with(state.effectiveConfig(target).values());
    }

    /// The subject's versions, of which there is at least one.
    List<Version> versions(boolean includeDeleted) {
        List<Version> versions = state.subject(subject()).versions(includeDeleted);
        if (versions.isEmpty()) throw Rejection.subjectNotFound(subject());
        return versions;
    }

    /// The version number in the path, or [#LATEST].
    int versionNumber() {
        String text = variable("version");
        int number = text.equalsIgnoreCase("latest") ? LATEST : integer(text).orElse(0);
        if (number > 0 || number == LATEST) return number;
        throw ErrorCode.INVALID_VERSION.because("'" + text + "' is not a valid version. Use a number from 1 to "
                + Integer.MAX_VALUE + ", or 'latest'.");
    }

    /// The version that the path names.
    Version version(boolean includeDeleted) {
        int number = versionNumber();
        Subject subject = state.subject(subject());
        Version latest = subject.latest(includeDeleted).orElseThrow(() -> Rejection.subjectNotFound(subject()));
        if (number == LATEST) return latest;
        return subject.version(number)
                .filter(version -> includeDeleted || !version.deleted())
                .orElseThrow(() -> ErrorCode.VERSION_NOT_FOUND.because(
                        "Version " + number + " not found in subject '" + subject() + "'."));
    }

    Schema schemaOf(SubjectName subject, Version version) {
        Schema schema = state.schema(subject.context(), version.id());
        if (schema == null) {
            throw ErrorCode.SCHEMA_NOT_FOUND.because("Schema " + version.id()
                    + " not found. If the registry has lost it, import it with that id, or delete version "
                    + version.number() + " of subject '" + subject + "'.");
        }
        return schema;
    }

    /// The subjects that `subjectPrefix` selects and that the sender may see.
    Stream<Map.Entry<SubjectName, Subject>> listedSubjects(String defaultPrefix) {
        String prefix = request.parameter("subjectPrefix").orElse(defaultPrefix);
        boolean wildcard = prefix.startsWith(ALL_CONTEXTS);
        String start = wildcard ? prefix.substring(ALL_CONTEXTS.length()) : prefix;
        Stream<Map.Entry<SubjectName, Subject>> selected =
                wildcard && call.context().equals(SubjectName.DEFAULT_CONTEXT)
                        ? state.subjects().filter(entry -> entry.getKey().name().startsWith(start))
                        : state.subjects(SubjectName.parse(start, call.context()));
        return selected.filter(entry -> !entry.getValue().versions().isEmpty() && allows(entry.getKey()));
    }

    /// True in any case of letters, because Python sends `True`.
    boolean flag(String name) {
        return request.parameter(name).map(Boolean::parseBoolean).orElse(false);
    }

    /// Applies `offset` and `limit`. A limit below 1 stands for none.
    <T> Stream<T> page(Stream<T> results) {
        int offset = Math.max(number("offset"), 0);
        int limit = number("limit");
        return results.skip(offset).limit(limit > 0 ? limit : Long.MAX_VALUE);
    }

    /// Whether the sender has the route's permission on a subject.
    boolean allows(SubjectName subject) {
        return permissions.allows(call.route().access(), subject.qualified());
    }

    /// Whether the sender has the route's permission on any subject that has the schema.
    boolean allows(ContextualId id) {
        return state.users(id, true).anyMatch(user -> allows(user.subject()));
    }

    void authorize(Access access, SubjectName target) {
        boolean whole = target.isContext();
        if (whole ? permissions.allowsGlobally(access) : permissions.allows(access, target.qualified())) return;
        throw ErrorCode.FORBIDDEN.because("Not authorized: this request needs the permission " + access + " on "
                + (whole ? "the whole registry" : "subject '" + target + "'") + ".");
    }

    void requireWritable(SubjectName target) {
        Mode mode = state.effectiveMode(target);
        if (mode.isReadOnly()) {
            throw ErrorCode.NOT_PERMITTED.because(
                    describe(target) + " is in read-only mode (" + mode + "). Set the mode to READWRITE to change it.");
        }
    }

    /// Names a subject, a context or the registry at the start of a sentence.
    static String describe(SubjectName scope) {
        if (scope.equals(SubjectName.GLOBAL)) return "The registry";
        return scope.isContext() ? "Context '" + scope.context() + "'" : "Subject '" + scope + "'";
    }

    static OptionalInt integer(String text) {
        try {
            return OptionalInt.of(Integer.parseInt(text));
        } catch (NumberFormatException e) {
            return OptionalInt.empty();
        }
    }

    private int number(String parameter) {
        String text = request.parameter(parameter).orElse("");
        if (text.isEmpty()) return 0;
        return integer(text)
                .orElseThrow(() -> ErrorCode.BAD_REQUEST.because(
                        "The parameter '" + parameter + "' must be an integer, not '" + text + "'."));
    }
}
