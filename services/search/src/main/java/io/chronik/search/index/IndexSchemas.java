package io.chronik.search.index;

import io.chronik.admin.schema.RecordDecoder;
import io.chronik.admin.schema.RecordPart;
import io.chronik.admin.schema.SchemaLookup;
import io.chronik.admin.schema.SchemaLookups;
import io.chronik.protocol.Failure;
import io.chronik.search.mapping.NamedFields;
import io.chronik.search.protocol.IndexSpec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.KafkaException;

/// What the documents of an index rely on in the schema registry: every lookup, also those that failed, and the renames
/// of the fields that its settings name. Only [#readings] is thread-safe.
final class IndexSchemas {
    private final IndexSpec spec;
    private final SchemaLookups lookups;
    private final SortedSet<String> subjects;
    private final Map<String, List<String>> renames;
    private Map<String, List<String>> latestRenames;
    private int checkedSubjects = -1;
    private boolean isOutdated;

    /// @param subjects those in which the records' schemas were found
    /// @param renames the present paths of the fields that the settings name by an earlier one
    record Stored(List<SchemaLookup> lookups, List<String> subjects, Map<String, List<String>> renames) {
        static final Stored NONE = new Stored(List.of(), List.of(), Map.of());
    }

    IndexSchemas(IndexSpec spec, Stored stored) {
        this.spec = spec;
        lookups = new SchemaLookups(stored.lookups());
        subjects = new TreeSet<>(stored.subjects());
        renames = stored.renames();
        latestRenames = renames;
    }

    Stored stored() {
        return new Stored(lookups.all(), List.copyOf(subjects), renames);
    }

    /// What an index that replaces this one starts with.
    Stored forRebuild() {
        return new Stored(List.of(), List.copyOf(subjects), latestRenames);
    }

    NamedFields namedFields() {
        return new NamedFields(spec, renames);
    }

    /// Records must be decoded by the result.
    RecordDecoder watch(RecordDecoder decoder) {
        return decoder.reportingTo(lookups::add);
    }

    boolean hasKeySchemas() {
        return lookups.all().stream().anyMatch(lookup -> lookup.part() == RecordPart.KEY && lookup.isFoundSchema());
    }

    void onSubject(String subject) {
        subjects.add(subject);
    }

    /// Whether records have come whose renames are not known yet.
    boolean needsCheck() {
        return subjects.size() != checkedSubjects;
    }

    boolean isOutdated() {
        return isOutdated;
    }

    /// Asks the registry. While it does not respond, every reader keeps to the schemas that it knows.
    void check(RecordDecoder decoder) {
        checkedSubjects = subjects.size();
        List<SchemaLookup> all = lookups.all();
        if (all.isEmpty()) return;
        try {
            isOutdated |= !decoder.areCurrent(spec.topic(), all);
            List<String> named = namedFields().configured();
            if (named.isEmpty()) return;
            latestRenames = NamedFields.renames(named, decoder.renames(spec.topic(), subjects, all));
            isOutdated |= !latestRenames.equals(renames);
        } catch (Failure | KafkaException _) {
            // The next check may succeed.
        }
    }

    /// See [IndexView#readings].
    Map<String, String> readings() {
        Map<String, String> readings = new HashMap<>();
        readings.put("settings", spec + " " + new TreeMap<>(renames));
        for (SchemaLookup lookup : lookups.all()) readings.put(lookup.question().toString(), lookup.answer());
        return readings;
    }
}
