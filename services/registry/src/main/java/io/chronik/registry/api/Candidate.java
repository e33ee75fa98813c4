package io.chronik.registry.api;

import io.chronik.registry.contract.Guids;
import io.chronik.registry.contract.RuleSets;
import io.chronik.registry.contract.SchemaMetadata;
import io.chronik.registry.state.Config;
import io.chronik.registry.state.RegistrySetting;
import io.chronik.registry.state.Schema;
import io.chronik.registry.state.SchemaContent;
import io.chronik.registry.state.SubjectName;
import io.chronik.registry.state.SubjectVersion;
import io.chronik.registry.state.Version;
import io.chronik.schemas.InvalidSchemaException;
import io.chronik.schemas.ParsedSchema;
import io.chronik.schemas.SchemaReference;
import io.chronik.schemas.SchemaSource;
import io.chronik.schemas.Strictness;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A parsed schema from a request, in the form in which the subject would store it, and the search for its equals.
final class Candidate {
    private static final Comparator<SchemaReference> BY_NAME = Comparator.comparing(SchemaReference::name);

    private final Exchange exchange;
    private final SubjectName subject;
    private final SchemaRequest request;
    private final boolean normalize;
    private final SchemaSource source;
    private final ParsedSchema parsed;

    /// Why the schema may be looked up but not registered. An imported schema can have such a flaw.
    private final @Nullable InvalidSchemaException flaw;

    /// The content, with canonical text, and the request's own metadata and rules.
    private final SchemaContent content;

    /// Like [#content], with the metadata and rules that it inherits.
    private final SchemaContent effective;

    private Candidate(Exchange exchange, SchemaRequest request, boolean normalize) throws InvalidSchemaException {
        this.exchange = exchange;
        this.subject = exchange.subject();
        this.request = request;
        this.normalize = normalize;
        this.source = exchange.state().source(subject.context(), request.content());
        ParsedSchema schema;
        InvalidSchemaException strictFailure = null;
        try {
            schema = exchange.schemas().parse(source, Strictness.STRICT);
        } catch (InvalidSchemaException e) {
            strictFailure = e;
            schema = exchange.schemas().parse(source, Strictness.LENIENT);
        }
        this.parsed = schema;
        this.flaw = strictFailure;
        this.content = canonical(request.content(), schema, normalize);
        this.effective = inherit(exchange, request, content);
    }

    static Candidate of(Exchange exchange, SchemaRequest request) {
        Config config = exchange.config(exchange.subject());
        return parse(exchange, request, exchange.flag("normalize") || config.normalizes());
    }

    static Candidate parse(Exchange exchange, SchemaRequest request, boolean normalize) {
        try {
            return new Candidate(exchange, request, normalize);
        } catch (InvalidSchemaException e) {
            throw Rejection.invalidSchema(e);
        }
    }

    SchemaRequest request() {
        return request;
    }

    SchemaSource source() {
        return source;
    }

    ParsedSchema parsed() {
        return parsed;
    }

    SchemaContent content() {
        return content;
    }

    SchemaContent effective() {
        return effective;
    }

    /// Rejects what is tolerated in stored schemas, but not in new ones.
    void requireRegistrable() {
        if (flaw != null && exchange.config(subject).validatesNewSchemas()) throw Rejection.invalidSchema(flaw);
        for (SchemaReference reference : content.references()) {
            SubjectVersion target = SubjectVersion.of(reference, subject.context());
            if (exchange.state().version(target).filter(Version::deleted).isPresent()) {
                throw ErrorCode.INVALID_SCHEMA.because("Invalid schema: reference '" + reference.name() + "' points to "
                        + target + ", which is soft-deleted. Refer to a version that is not deleted.");
            }
        }
    }

    /// The subject's newest version that has this schema.
    Optional<Version> findVersion(boolean includeDeleted) {
        List<Version> newestFirst =
                exchange.state().subject(subject).versions(includeDeleted).reversed();
        for (SchemaContent form : List.of(request.content(), content, effective)) {
            Set<Integer> ids = equalSchemas(form).map(Schema::id).collect(Collectors.toSet());
            Optional<Version> found = newestFirst.stream()
                    .filter(version -> ids.contains(version.id()))
                    .findFirst();
            if (found.isPresent()) return found;
        }
        return newestFirst.stream()
                .filter(version -> matchesLoosely(exchange.schemaOf(subject, version)))
                .findFirst();
    }

    /// The context's schemas with this content, by ascending id.
    Stream<Schema> equalSchemas(SchemaContent wanted) {
        return exchange.state()
                .schemasByHash(Guids.of(wanted))
                .filter(schema -> schema.context().equals(subject.context()) && isEqual(schema, wanted));
    }

    /// Whether a stored schema has this content, as it is or in its canonical form.
    boolean isEqual(Schema stored, SchemaContent wanted) {
        return stored.content().equals(wanted)
                || canonical(stored, false).filter(wanted::equals).isPresent();
    }

    /// A serializer knows only the text, so metadata and rules that it does not send are not compared. With
    /// normalization, a version matches although it was stored without.
    private boolean matchesLoosely(Schema stored) {
        SchemaContent other = stored.content();
        if (other.type() != content.type()
                || other.references().size() != content.references().size()
                || (request.hasMetadata() && !other.metadata().equals(effective.metadata()))
                || (request.hasRuleSet() && !other.ruleSet().equals(effective.ruleSet()))) {
            return false;
        }
        SchemaContent wanted = content.withContract(other.metadata(), other.ruleSet());
        if (other.equals(wanted)) return true;
        boolean mayBeUncanonical = !stored.guid().equals(stored.fingerprint())
                && (!other.metadata().isEmpty() || !other.ruleSet().isEmpty());
        return (normalize || mayBeUncanonical)
                && canonical(stored, normalize).filter(wanted::equals).isPresent();
    }

    private Optional<SchemaContent> canonical(Schema stored, boolean normalized) {
        try {
            return Optional.of(
                    canonical(stored.content(), exchange.schemas().get(exchange.state(), stored), normalized));
        } catch (InvalidSchemaException e) {
            return Optional.empty();
        }
    }

    private static SchemaContent canonical(SchemaContent content, ParsedSchema parsed, boolean normalized) {
        if (!normalized) return content.withText(parsed.canonicalText());
        List<SchemaReference> sorted =
                content.references().stream().distinct().sorted(BY_NAME).toList();
        return new SchemaContent(
                content.type(), parsed.normalizedText(), sorted, content.metadata(), content.ruleSet());
    }

    /// Layers the config's defaults, then the request's values or else the latest version's, then the overrides.
    private static SchemaContent inherit(Exchange exchange, SchemaRequest request, SchemaContent content)
            throws InvalidSchemaException {
        SubjectName subject = exchange.subject();
        Config config = exchange.config(subject);
        SchemaContent latest = exchange.state()
                .subject(subject)
                .latest(false)
                .map(version -> exchange.schemaOf(subject, version).content())
                .orElse(content);
        return content.withContract(
                SchemaMetadata.merge(
                        config.get(RegistrySetting.DEFAULT_METADATA),
                        (request.hasMetadata() ? content : latest).metadata(),
                        config.get(RegistrySetting.OVERRIDE_METADATA)),
                RuleSets.merge(
                        config.get(RegistrySetting.DEFAULT_RULE_SET),
                        (request.hasRuleSet() ? content : latest).ruleSet(),
                        config.get(RegistrySetting.OVERRIDE_RULE_SET)));
    }
}
