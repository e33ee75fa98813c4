package io.chronik.admin.schema;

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
}
