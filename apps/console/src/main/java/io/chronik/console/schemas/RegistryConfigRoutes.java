package io.chronik.console.schemas;

import static io.chronik.console.schemas.SubjectRoutes.SUBJECT;
import static io.chronik.http.AccessLevel.READ;
import static io.chronik.http.AccessLevel.WRITE;

import io.chronik.admin.schema.RegistryClient;
import io.chronik.console.client.ClientPool;
import io.chronik.http.Call;
import io.chronik.http.Parameter;
import io.chronik.http.Route;
import io.chronik.protocol.Failure;
import io.chronik.protocol.Json;
import io.chronik.protocol.JsonObject;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/// The compatibility level and the mode, of the whole registry and of a subject.
public record RegistryConfigRoutes(ClientPool clients) {
    private static final String WHOLE_REGISTRY = "";

    private static final Parameter FORCE = Parameter.flag("force", "Allows the mode `IMPORT` although schemas exist.");
    private static final List<Parameter> CHANGES = List.of(
            Parameter.of("compatibility", Parameter.Type.JSON, "A level such as `FULL`. Null restores the default."),
            Parameter.of("mode", Parameter.Type.JSON, "A mode such as `READONLY`. Null restores the default."),
            FORCE);

    /// `value` is the one in effect. `inherited` means that the subject has none of its own.
    private record RegistrySetting(String value, boolean inherited) {}

    private record RegistryConfig(RegistrySetting compatibility, RegistrySetting mode) {}

    public List<Route> routes() {
        return List.of(
                Route.get("/v1/registry/config", READ, "Returns the registry's compatibility level and mode.")
                        .json(RegistryConfig.class, call -> read(call, WHOLE_REGISTRY)),
                Route.patch("/v1/registry/config", WRITE, "Changes the registry's compatibility level or mode.")
                        .with(CHANGES)
                        .action(call -> change(call, WHOLE_REGISTRY)),
                Route.get("/v1/subjects/{subject}/config", READ, "Returns a subject's compatibility level and mode.")
                        .with(SUBJECT)
                        .json(RegistryConfig.class, call -> read(call, SubjectRoutes.named(call))),
                Route.patch("/v1/subjects/{subject}/config", WRITE, "Changes a subject's compatibility level or mode.")
                        .with(SUBJECT)
                        .with(CHANGES)
                        .action(call -> change(call, SubjectRoutes.named(call))));
    }

    private RegistryConfig read(Call call, String subject) {
        RegistryClient registry = new RegistryClient(clients.registry(call));
        return new RegistryConfig(setting(subject, registry::compatibility), setting(subject, registry::mode));
    }

    /// `lookup` takes the subject and whether to fall back to an inherited value.
    private static RegistrySetting setting(String subject, BiFunction<String, Boolean, Optional<String>> lookup) {
        String effective = lookup.apply(subject, true)
                .orElseThrow(() -> new Failure("the registry did not return a compatibility level or mode"));
        return new RegistrySetting(effective, lookup.apply(subject, false).isEmpty());
    }

    private void change(Call call, String subject) {
        JsonObject changes = call.parameters();
        if (!changes.has("compatibility") && !changes.has("mode"))
            throw new Failure("nothing to change; specify compatibility or mode");
        RegistryClient registry = new RegistryClient(clients.registry(call));
        // Deleting the config would also remove its other settings, such as an alias.
        if (changes.has("compatibility"))
            registry.updateConfig(
                    subject,
                    Json.line(Collections.singletonMap(
                            "compatibility", changes.find("compatibility").orElse(null))));
        if (changes.has("mode"))
            changes.find("mode")
                    .ifPresentOrElse(
                            mode -> registry.setMode(subject, mode, FORCE.isSet(call)),
                            () -> registry.deleteMode(subject));
    }
}
