package io.chronik.registry.api;

import io.chronik.registry.contract.Guids;
import io.chronik.registry.state.Change;
import io.chronik.registry.state.Schema;
import io.chronik.registry.state.SubjectName;
import io.chronik.registry.state.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/// Decides a registration in the mode `IMPORT`. It keeps the request's id, version, GUID and text, and checks no
/// compatibility. Repeating it changes nothing, and it never replaces a schema or a version.
final class SchemaImport {
    private SchemaImport() {}

    static RegistryDecision decide(Exchange exchange, SchemaRequest request) {
        // Subjects share their ids. Choosing one could use up all others, or give a deleted id a new meaning.
        exchange.authorize(Access.ALTER_CONFIGS, SubjectName.GLOBAL);
        SubjectName subject = exchange.subject();
        Candidate candidate = Candidate.parse(exchange, request, false);
        int id = request.body().integer("id");
        List<Change> changes = new ArrayList<>();

        Schema schema = exchange.state().schema(subject.context(), id);
        if (schema == null) {
            schema = newSchema(exchange, request, candidate);
            if (id > exchange.state().lastId(subject.context()))
                changes.add(new Change.SetLastId(subject.context(), id));
            changes.add(new Change.SetSchema(schema.key(), schema));
        } else {
            requireSame(schema, request, candidate);
        }

        int number = number(exchange, request);
        boolean deleted = request.body().bool("deleted");
        Version old = exchange.state().subject(subject).version(number).orElse(null);
        if (old == null) {
            Registration.requireRoomForVersion(exchange);
        } else if (old.id() != id) {
            throw ErrorCode.ID_MISMATCH.because("Version " + number + " of subject '" + subject + "' has id " + old.id()
                    + " instead of " + id + ". Delete that version permanently, or import into another context.");
        } else if (deleted && !old.deleted()) {
            exchange.authorize(Access.DELETE, subject);
        }
        Version version = old == null
                ? new Version(number, id, schema.guid(), exchange.nowMs(), deleted)
                : old.withDeleted(deleted);
        if (!version.equals(old)) changes.add(new Change.SetVersion(subject, number, version));
        return RegistryDecision.write(changes, SchemaJson.version(exchange, subject, version, schema));
    }

    private static Schema newSchema(Exchange exchange, SchemaRequest request, Candidate candidate) {
        UUID computed = Guids.of(request.content());
        UUID guid = requestedGuid(request).orElse(computed);
        // Records name their schema by its GUID alone, so it must not come to mean two schemas.
        if (!guid.equals(computed)
                && exchange.state().schemas(guid).anyMatch(other -> !isSame(other, request, candidate))) {
            throw ErrorCode.ID_MISMATCH.because("GUID " + guid + " already belongs to a different schema."
                    + " Leave out the guid to have it computed.");
        }
        int id = request.body().integer("id");
        return new Schema(exchange.subject().context(), id, guid, Guids.of(candidate.content()), request.content());
    }

    private static void requireSame(Schema schema, SchemaRequest request, Candidate candidate) {
        if (!isSame(schema, request, candidate)) {
            throw ErrorCode.NOT_PERMITTED.because("Id " + schema.id() + " already belongs to a different schema, which"
                    + " an import cannot overwrite. Import into another context.");
        }
        UUID guid = requestedGuid(request).orElse(schema.guid());
        if (!guid.equals(schema.guid())) {
            throw ErrorCode.ID_MISMATCH.because("Schema " + schema.id() + " has GUID " + schema.guid() + " instead of "
                    + guid + ". Import into another context.");
        }
    }

    private static boolean isSame(Schema schema, SchemaRequest request, Candidate candidate) {
        return schema.content().equals(request.content()) || candidate.isEqual(schema, candidate.content());
    }

    private static Optional<UUID> requestedGuid(SchemaRequest request) {
        String text = request.body().string("guid");
        if (text.isEmpty()) return Optional.empty();
        return Optional.of(Guids.parse(text)
                .orElseThrow(() -> ErrorCode.INVALID_SCHEMA.because("The field 'guid' must be a UUID.")));
    }

    /// The version number if the request has none: the live version that has the id, or else the next one.
    private static int number(Exchange exchange, SchemaRequest request) {
        int requested = request.body().integer("version");
        if (requested > 0) return requested;
        int id = request.body().integer("id");
        return exchange.state().subject(exchange.subject()).versions(false).stream()
                .filter(version -> version.id() == id)
                .map(Version::number)
                .findFirst()
                .orElseGet(() -> Registration.nextNumber(exchange));
    }
}
