package io.chronik.registry.api;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.chronik.registry.state.Change;
import io.chronik.registry.state.Mode;
import io.chronik.registry.state.RegistryState;
import io.chronik.registry.state.SubjectName;
import java.util.List;

/// Decides the calls under `/mode`, for a subject, a context or the whole registry.
final class Modes {
    private Modes() {}

    static RegistryDecision get(Exchange exchange) {
        SubjectName scope = exchange.scope();
        boolean inherits = exchange.flag("defaultToGlobal")
                || exchange.call().route() == RegistryRoute.GET_GLOBAL_MODE
                || scope.equals(SubjectName.GLOBAL);
        Mode mode = inherits
                ? exchange.state().effectiveMode(scope)
                : exchange.state().subject(scope).mode();
        if (mode == null) {
            throw ErrorCode.MODE_NOT_FOUND.because(Exchange.describe(scope) + " does not have subject-level mode"
                    + " configured. Set defaultToGlobal=true to get the mode that applies.");
        }
        return RegistryDecision.reply(toJson(mode));
    }

    static RegistryDecision set(Exchange exchange) {
        SubjectName scope = exchange.scope();
        RegistryLimits.checkSubjectOrContext(scope);
        Mode mode = JsonBody.parse(exchange.request().body(), ErrorCode.INVALID_MODE)
                .constant("mode", Mode.class, ErrorCode.INVALID_MODE);
        RegistryState state = exchange.state();
        boolean startsImport = mode == Mode.IMPORT && state.effectiveMode(scope) != Mode.IMPORT;
        if (startsImport && !exchange.flag("force") && hasLiveVersions(state, scope)) {
            throw ErrorCode.NOT_PERMITTED.because("Cannot import since found existing subjects. "
                    + Exchange.describe(scope) + " has schemas, whose ids and versions can conflict with imported ones."
                    + " Delete them, or set force=true.");
        }
        return RegistryDecision.write(
                mode == state.subject(scope).mode() ? List.of() : List.of(new Change.SetMode(scope, mode)),
                toJson(mode));
    }

    /// Returns the mode that was removed.
    static RegistryDecision delete(Exchange exchange) {
        SubjectName scope = exchange.scope();
        Mode old = exchange.state().subject(scope).mode();
        if (old != null) return RegistryDecision.write(List.of(new Change.SetMode(scope, null)), toJson(old));
        if (scope.isContext())
            return RegistryDecision.reply(toJson(exchange.state().effectiveMode(scope)));
        throw ErrorCode.SUBJECT_NOT_FOUND.because("Subject '" + scope + "' has no mode of its own.");
    }

    private static boolean hasLiveVersions(RegistryState state, SubjectName scope) {
        if (scope.equals(SubjectName.GLOBAL)) return state.subjectCount() > 0;
        if (scope.isContext())
            return state.subjects(scope).anyMatch(entry -> entry.getValue().isLive());
        return state.subject(scope).isLive();
    }

    private static ObjectNode toJson(Mode mode) {
        return JsonNodeFactory.instance.objectNode().put("mode", mode.name());
    }
}
