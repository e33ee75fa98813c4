package io.chronik.registry.api;

import io.chronik.base.BoundedCache;
import io.chronik.base.Cap;
import io.chronik.registry.state.RegistryState;
import io.chronik.registry.state.Schema;
import io.chronik.schemas.CompatibilityCheck;
import io.chronik.schemas.CompatibilityReport;
import io.chronik.schemas.InvalidSchemaException;
import io.chronik.schemas.ParsedSchema;
import io.chronik.schemas.SchemaSource;
import io.chronik.schemas.Strictness;

/// Parses and compares schemas, and keeps recent results in bounded caches. Thread-safe; the slow work runs outside any
/// lock. Results are cached by the schemas' texts, so no change of the state can make them stale.
public final class CachingSchemaParser {
    private static final Cap MAX_PARSED_BYTES =
            Cap.of("registry.parsed.bytes", Math.clamp(Runtime.getRuntime().maxMemory() / 32, 24 << 20, 1 << 30), 1);
    private static final Cap MAX_PROPOSED_BYTES = Cap.of("registry.proposed.bytes", 8 << 20, 1);
    private static final Cap MAX_REPORT_BYTES = Cap.of("registry.reports.bytes", 4 * 1024 * 1024, 1);

    /// A parsed schema takes several times the heap of its text.
    private static final int PARSED_BYTES_PER_CHAR = 12;

    private static final int ENTRY_BYTES = 1024;

    private record Parse(SchemaSource source, Strictness strictness) {}

    private record Comparison(SchemaSource proposed, SchemaSource old, CompatibilityCheck check) {}

    private final SchemaParsing parser;
    private final BoundedCache<Parse, ParsedSchema> parsed = new BoundedCache<>(MAX_PARSED_BYTES);

    /// What clients propose is kept apart, so that it cannot evict the schemas that validate records.
    private final BoundedCache<Parse, ParsedSchema> proposals = new BoundedCache<>(MAX_PROPOSED_BYTES);

    private final BoundedCache<Comparison, CompatibilityReport> reports = new BoundedCache<>(MAX_REPORT_BYTES);

    public CachingSchemaParser(SchemaParsing parser) {
        this.parser = parser;
    }

    /// Parses a registered schema unless it is cached. That can be slow, so do not call this on an event loop.
    public ParsedSchema get(RegistryState state, Schema schema) throws InvalidSchemaException {
        return parse(parsed, state.source(schema), Strictness.LENIENT);
    }

    ParsedSchema parse(SchemaSource source, Strictness strictness) throws InvalidSchemaException {
        return parse(proposals, source, strictness);
    }

    private ParsedSchema parse(BoundedCache<Parse, ParsedSchema> cache, SchemaSource source, Strictness strictness)
            throws InvalidSchemaException {
        Parse key = new Parse(source, strictness);
        ParsedSchema schema = cache.get(key);
        if (schema == null) {
            schema = parser.parse(source, strictness);
            cache.put(key, schema, ENTRY_BYTES + PARSED_BYTES_PER_CHAR * chars(source));
        }
        return schema;
    }

    /// @param parsedProposal what `proposed` was parsed to
    /// @throws InvalidSchemaException if `old` cannot be parsed
    CompatibilityReport compare(
            SchemaSource proposed, ParsedSchema parsedProposal, SchemaSource old, CompatibilityCheck check)
            throws InvalidSchemaException {
        Comparison key = new Comparison(proposed, old, check);
        CompatibilityReport report = reports.get(key);
        if (report == null) {
            report = parsedProposal.checkCompatibility(parse(parsed, old, Strictness.LENIENT), check);
            long findings = (long) report.problems().size() + report.warnings().size();
            reports.put(key, report, ENTRY_BYTES * (1 + findings) + chars(proposed) + chars(old));
        }
        return report;
    }

    private static long chars(SchemaSource source) {
        long chars = source.text().length();
        for (SchemaSource.Dependency dependency : source.dependencies())
            chars += dependency.text().length();
        return chars;
    }
}
