package io.chronik.registry.api;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.chronik.registry.state.RegistryState;
import io.chronik.registry.state.SubjectName;
import io.chronik.schemas.protocol.RegistryResponse;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Decides the calls on contexts themselves. A context exists while one of its subjects has a version.
final class Contexts {
    private static final RegistryResponse NO_CONTENT = new RegistryResponse(204, "");

    private Contexts() {}

    static RegistryDecision list(Exchange exchange) {
        Stream<String> others = exchange.state()
                .contexts()
                .filter(context -> !context.equals(SubjectName.DEFAULT_CONTEXT))
                .filter(context -> subjects(exchange.state(), context).anyMatch(exchange::allows));
        ArrayNode json = JsonNodeFactory.instance.arrayNode();
        String prefix = exchange.request().parameter("contextPrefix").orElse("");
        exchange.page(Stream.concat(Stream.of(SubjectName.DEFAULT_CONTEXT), others)
                        .filter(context -> context.startsWith(prefix)))
                .forEachOrdered(json::add);
        return RegistryDecision.reply(json);
    }

    /// Raises the context's last id, and never lowers it. It changes no schema, so every mode allows it.
    static RegistryDecision reserveIds(Exchange exchange) {
        SubjectName scope = exchange.scope();
        RegistryLimits.checkSubjectOrContext(scope);
        int requested = JsonBody.parse(exchange.request().body(), ErrorCode.UNPROCESSABLE)
                .integer("maxId");
        if (requested < 1) throw ErrorCode.UNPROCESSABLE.because("The field 'maxId' must be a positive integer.");
        int last = exchange.lastId(scope.context());
        return RegistryDecision.write(
                requested > last ? exchange.losses().assign(exchange.state(), scope.context(), requested) : List.of(),
                JsonNodeFactory.instance.objectNode().put("maxId", Math.max(requested, last)));
    }

    /// The context's last id stays, so its ids are not given again if it comes back.
    static RegistryDecision delete(Exchange exchange) {
        SubjectName scope = exchange.scope();
        if (scope.equals(SubjectName.GLOBAL)) {
            throw ErrorCode.NOT_PERMITTED.because("The default context cannot be deleted.");
        }
        if (subjects(exchange.state(), scope.context()).findAny().isPresent()) {
            throw ErrorCode.CONTEXT_NOT_EMPTY.because(
                    "Context '" + scope.context() + "' is not empty. Delete its subjects permanently first.");
        }
        exchange.requireWritable(scope);
        return RegistryDecision.write(Configs.clear(exchange.state(), scope), NO_CONTENT);
    }

    private static Stream<SubjectName> subjects(RegistryState state, String context) {
        return state.subjects(new SubjectName(context, ""))
                .filter(entry -> !entry.getValue().versions().isEmpty())
                .map(Map.Entry::getKey);
    }
}
