package io.chronik.admin.schema;

import io.chronik.base.SchemaBinding;
import java.util.List;
import java.util.Optional;

/// Qualified subject names: `orders-value` in the default context, and `:.staging:orders-value` in another.
public final class Subjects {
    private Subjects() {}

    /// The subject's context as a prefix, such as `:.staging:`; empty for the default context.
    public static String contextOf(String subject) {
        int end = subject.startsWith(":.") ? subject.indexOf(':', 2) : -1;
        return end <= 2 ? "" : subject.substring(0, end + 1);
    }

    /// The subject that a reference names. An unqualified name is in the context of the schema that refers to it.
    public static String resolve(String referenced, String referrer) {
        if (referenced.startsWith(":.:")) return referenced.substring(3);
        return referenced.startsWith(":.") ? referenced : contextOf(referrer) + referenced;
    }

    /// Whether the subject could be that of the strategy `record` for this schema. It does not parse the schema.
    public static boolean mayBeNamedAfterRecord(String subject, SchemaDefinition schema) {
        String name = subject.substring(contextOf(subject).length());
        return !name.contains("-") && schema.text().contains(name.substring(name.lastIndexOf('.') + 1));
    }

    /// Whether `prefix` is that of a context into which a restore has put a topic's schemas.
    ///
    /// @param own the topic's [restored contexts][SchemaBinding#restoredContexts]; empty if any may be its own
    public static boolean isRestoredContext(String prefix, Optional<List<String>> own) {
        return prefix.startsWith(":" + SchemaBinding.RESTORED_CONTEXT)
                && own.map(contexts -> contexts.contains(prefix.substring(1, prefix.length() - 1)))
                        .orElse(true);
    }
}
