package io.chronik.console.schemas;

import static io.chronik.http.AccessLevel.READ;

import io.chronik.admin.schema.BoundSubjects;
import io.chronik.admin.schema.RecordPart;
import io.chronik.admin.schema.RegistryClient;
import io.chronik.admin.schema.RegistryError;
import io.chronik.admin.schema.RegistryQueries;
import io.chronik.base.SchemaBinding;
import io.chronik.console.client.ClientPool;
import io.chronik.http.Call;
import io.chronik.http.Parameter;
import io.chronik.http.Route;
import io.chronik.protocol.Failure;
import io.chronik.schemas.wire.SchemaId;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;

/// Finds the subjects and versions of the schemas that records name by id or GUID.
public record SchemaUsageRoutes(ClientPool clients) {
    private static final int MAX_IDS = 50;
    private static final int MAX_USAGES_PER_ID = 10;

    /// `id` is the id or GUID as it was requested.
    private record SchemaUsage(String id, String subject, int version) {}

    public List<Route> routes() {
        return List.of(Route.get("/v1/schemas", READ, "Lists up to 10 subjects and versions for each schema id.")
                .with(
                        Parameter.text("ids", "Up to 50 schema ids or GUIDs, separated by commas.")
                                .required(),
                        Parameter.text("topic", "Lists the subjects that are named after this topic first."))
                .jsonArray(SchemaUsage.class, this::list));
    }

    /// Empty if the user may read none of the schema's subjects. `subject` selects the context of an id.
    static List<RegistryQueries.Usage> visible(RegistryQueries queries, SchemaId id, String subject) {
        return visible(() -> queries.usages(id, subject));
    }

    private static List<RegistryQueries.Usage> visible(Supplier<List<RegistryQueries.Usage>> usages) {
        try {
            return usages.get();
        } catch (Failure e) {
            if (RegistryError.hasStatus(e, 403)) return List.of();
            throw e;
        }
    }

    private List<SchemaUsage> list(Call call) {
        List<String> ids = List.of(call.parameters().text("ids").split(",", -1));
        if (ids.size() > MAX_IDS) throw new Failure("ids has more than " + MAX_IDS + " elements");
        String topic = call.parameters().find("topic").orElse("");
        BoundSubjects subjects = new BoundSubjects(new RegistryClient(clients.registry(call)), topic);
        SchemaBinding binding = subjects.binding(RecordPart.VALUE);
        return ids.stream()
                .flatMap(id -> visible(() -> subjects.usages(RecordPart.VALUE, parse(id))).stream()
                        .sorted(Comparator.comparing(
                                usage -> binding.prefixes().stream().noneMatch(usage.subject()::startsWith)))
                        .limit(MAX_USAGES_PER_ID)
                        .map(usage -> new SchemaUsage(id, usage.subject(), usage.version())))
                .toList();
    }

    private static SchemaId parse(String text) {
        try {
            return text.contains("-")
                    ? new SchemaId.Guid(UUID.fromString(text))
                    : new SchemaId.Id(Integer.parseInt(text));
        } catch (IllegalArgumentException e) {
            throw new Failure("'" + text + "' is neither a schema id nor a GUID", e);
        }
    }
}
