package io.chronik.registry.state;

import io.chronik.schemas.SchemaReference;

/// Estimates the heap that the parts of a state take, including their index entries. An estimate depends on the value
/// alone, so it is the same on every node and after a restart.
final class HeapCosts {
    private static final int STRING_BYTES = 48;
    private static final int SCHEMA_BYTES = 240;
    private static final int REFERENCE_BYTES = 136;
    private static final int SUBJECT_BYTES = 128;
    private static final int VERSION_BYTES = 184;
    private static final int CONFIG_BYTES = 160;
    private static final int CONTEXT_BYTES = 56;

    private HeapCosts() {}

    static long of(Schema schema) {
        SchemaContent content = schema.content();
        long bytes = SCHEMA_BYTES + ofCopy(schema.context());
        bytes += of(content.text()) + of(content.metadata()) + of(content.ruleSet());
        for (SchemaReference reference : content.references()) {
            bytes += REFERENCE_BYTES + of(reference.name()) + 2 * of(reference.subject());
        }
        return bytes;
    }

    static long of(SubjectName name, Subject subject) {
        if (subject.isEmpty()) return 0;
        long bytes = SUBJECT_BYTES + ofCopy(name.context()) + of(name.name());
        bytes += (long) VERSION_BYTES * subject.versions().size();
        if (!subject.config().isEmpty()) {
            bytes += CONFIG_BYTES;
            for (String value : subject.config().values().values()) bytes += of(value);
        }
        return bytes;
    }

    static long ofContext(String context) {
        return CONTEXT_BYTES + of(context);
    }

    private static long ofCopy(String context) {
        return context.equals(SubjectName.DEFAULT_CONTEXT) ? 0 : of(context);
    }

    /// The JVM stores a string in one byte for each character if all of them fit, and otherwise in two.
    private static long of(String text) {
        if (text.isEmpty()) return 0;
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) > 0xff) return STRING_BYTES + 2L * text.length();
        }
        return STRING_BYTES + (long) text.length();
    }
}
