package io.chronik.registry.api;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.chronik.registry.contract.SchemaMetadata;
import io.chronik.registry.state.CompatibilityLevel;
import io.chronik.registry.state.Config;
import io.chronik.registry.state.RegistrySetting;
import io.chronik.registry.state.Schema;
import io.chronik.registry.state.SchemaContent;
import io.chronik.registry.state.Version;
import io.chronik.schemas.CompatibilityCheck;
import io.chronik.schemas.CompatibilityReport;
import io.chronik.schemas.Incompatibility;
import io.chronik.schemas.InvalidSchemaException;
import io.chronik.schemas.SchemaSource;
import io.chronik.schemas.SchemaType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/// The comparison of a candidate with versions of its subject, at the subject's compatibility level.
final class Compatibility {
    /// Replaces the findings of a comparison, which can name the fields of any referenced schema.
    private static final Incompatibility WITHHELD = new Incompatibility(
            "schema",
            "the details are not shown, because the schemas refer to a subject that you may not read",
            "Ask for the permission READ on all referenced subjects");

    private record Problem(int version, CompatibilityCheck.Direction direction, Incompatibility cause) {
        String message() {
            return "Not " + direction.name().toLowerCase(Locale.ROOT) + " compatible with version " + version + ": "
                    + cause.message();
        }

        ObjectNode toJson() {
            return JsonNodeFactory.instance
                    .objectNode()
                    .put("version", version)
                    .put("direction", direction.name())
                    .put("path", cause.path())
                    .put("reason", cause.reason())
                    .put("fix", cause.fix());
        }
    }

    private final Exchange exchange;
    private final Candidate candidate;
    private final Config config;
    private final List<Problem> problems = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    private Compatibility(Exchange exchange, Candidate candidate, List<Version> versions) {
        this.exchange = exchange;
        this.candidate = candidate;
        this.config = exchange.config(exchange.subject());
        if (config.level() == CompatibilityLevel.NONE) return;
        for (Version version : versions.reversed()) {
            Schema old = exchange.schemaOf(exchange.subject(), version);
            if (!isInSameGroup(old)) continue;
            compare(old, version.number());
            if (!config.level().isTransitive() || problems.size() > RegistryLimits.MAX_MESSAGES) break;
        }
    }

    /// Compares with the versions that a registration must be compatible with.
    static Compatibility withSubject(Exchange exchange, Candidate candidate) {
        return new Compatibility(
                exchange,
                candidate,
                exchange.state().subject(exchange.subject()).versions(false));
    }

    /// Decides `POST /compatibility/subjects/{subject}/versions`. A registered schema passes, as its registration
    /// would.
    static RegistryDecision checkSubject(Exchange exchange) {
        Candidate candidate = Candidate.of(exchange, SchemaRequest.read(exchange));
        if (candidate.findVersion(false).isPresent()) return new Compatibility(exchange, candidate, List.of()).reply();
        candidate.requireRegistrable();
        return withSubject(exchange, candidate).reply();
    }

    /// Decides `POST /compatibility/subjects/{subject}/versions/{version}`. Build tools check against `latest` before
    /// a subject's first version exists, which passes.
    static RegistryDecision checkVersion(Exchange exchange) {
        boolean isFirst = exchange.versionNumber() == Exchange.LATEST
                && !exchange.state().subject(exchange.subject()).isLive();
        List<Version> versions = isFirst ? List.of() : List.of(exchange.version(false));
        Candidate candidate = Candidate.of(exchange, SchemaRequest.read(exchange));
        if (candidate.findVersion(false).isEmpty()) candidate.requireRegistrable();
        return new Compatibility(exchange, candidate, versions).reply();
    }

    void require() {
        if (problems.isEmpty()) return;
        throw ErrorCode.INCOMPATIBLE.because(
                "Schema being registered is incompatible with an earlier schema for subject \"" + exchange.subject()
                        + "\" (compatibility level " + config.level() + "). " + String.join(" ", messages()));
    }

    /// Adds the accepted changes that alter the meaning of data, if there are any.
    ObjectNode addWarnings(ObjectNode response) {
        if (!warnings.isEmpty()) listed(warnings).forEach(response.putArray("warnings")::add);
        return response;
    }

    private RegistryDecision reply() {
        ObjectNode response = JsonNodeFactory.instance.objectNode().put("is_compatible", problems.isEmpty());
        if (exchange.flag("verbose")) {
            messages().forEach(response.putArray("messages")::add);
            addWarnings(response);
        }
        if (exchange.flag("details")) {
            ArrayNode details = response.putArray("problems");
            problems.stream().limit(RegistryLimits.MAX_MESSAGES).forEach(problem -> details.add(problem.toJson()));
        }
        return RegistryDecision.reply(response);
    }

    private boolean isInSameGroup(Schema old) {
        String property = config.get(RegistrySetting.COMPATIBILITY_GROUP);
        return property.isEmpty()
                || Objects.equals(
                        SchemaMetadata.properties(old.content().metadata()).get(property),
                        SchemaMetadata.properties(candidate.effective().metadata())
                                .get(property));
    }

    private void compare(Schema old, int number) {
        SchemaType type = candidate.content().type();
        if (old.content().type() != type) {
            addIncomparable(number, "the old schema is " + old.content().type() + " and the new schema is " + type);
            return;
        }
        try {
            SchemaSource oldSource = exchange.state().source(old);
            boolean showsDetails = mayReadReferences(old.content())
                    && mayReadReferences(candidate.request().content());
            for (CompatibilityCheck.Direction direction : config.level().directions()) {
                CompatibilityCheck check = new CompatibilityCheck(direction, config.isLenient());
                CompatibilityReport report =
                        exchange.schemas().compare(candidate.source(), candidate.parsed(), oldSource, check);
                if (showsDetails) {
                    report.problems().forEach(cause -> problems.add(new Problem(number, direction, cause)));
                    report.warnings().forEach(text -> warnings.add("Compared with version " + number + ": " + text));
                } else if (!report.problems().isEmpty()) {
                    problems.add(new Problem(number, direction, WITHHELD));
                } else if (!report.warnings().isEmpty()) {
                    warnings.add("Compared with version " + number + ": " + WITHHELD.reason() + ".");
                }
            }
        } catch (InvalidSchemaException e) {
            addIncomparable(number, "the old schema cannot be parsed: " + e.getMessage());
        }
    }

    private boolean mayReadReferences(SchemaContent content) throws InvalidSchemaException {
        return content.references().isEmpty()
                || exchange.state().referencedSubjects(exchange.subject().context(), content).stream()
                        .allMatch(subject -> exchange.permissions().allows(Access.READ, subject.qualified()));
    }

    private void addIncomparable(int number, String reason) {
        Incompatibility cause =
                new Incompatibility("schema", reason, "Use another subject, or set the compatibility level to NONE");
        problems.add(new Problem(number, config.level().directions().getFirst(), cause));
    }

    private List<String> messages() {
        return listed(problems.stream().map(Problem::message).toList());
    }

    private static List<String> listed(List<String> messages) {
        List<String> distinct = messages.stream().distinct().toList();
        if (distinct.size() <= RegistryLimits.MAX_MESSAGES) return distinct;
        return Stream.concat(distinct.stream().limit(RegistryLimits.MAX_MESSAGES), Stream.of("More are not listed."))
                .toList();
    }
}
