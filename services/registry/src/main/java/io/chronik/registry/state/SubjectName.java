package io.chronik.registry.state;

/// A subject's name within a context. Each context has subjects and ids of its own.
///
/// @param context starts with a dot
/// @param name empty for the context as a whole, which can have a config and a mode
public record SubjectName(String context, String name) implements Comparable<SubjectName> {
    public static final String DEFAULT_CONTEXT = ".";

    /// Holds the config and the mode that apply where neither a subject nor its context has one.
    public static final SubjectName GLOBAL = new SubjectName(DEFAULT_CONTEXT, "");

    /// Parses `orders-value`, `:.staging:orders-value` or `:.staging:`.
    public static SubjectName parse(String text) {
        return parse(text, DEFAULT_CONTEXT);
    }

    /// @param context applies unless the text names one
    public static SubjectName parse(String text, String context) {
        if (!isQualified(text)) return new SubjectName(context, text);
        int end = text.indexOf(':', 1);
        return end < 0
                ? new SubjectName(text.substring(1), "")
                : new SubjectName(text.substring(1, end), text.substring(end + 1));
    }

    public static boolean isQualified(String text) {
        return text.startsWith(":.");
    }

    /// The name that the API and ACLs use. It has no prefix in the default context.
    public String qualified() {
        return context.equals(DEFAULT_CONTEXT) ? name : ":" + context + ":" + name;
    }

    public boolean isContext() {
        return name.isEmpty();
    }

    public SubjectName wholeContext() {
        return new SubjectName(context, "");
    }

    @Override
    public int compareTo(SubjectName other) {
        int byContext = context.compareTo(other.context);
        return byContext != 0 ? byContext : name.compareTo(other.name);
    }

    @Override
    public String toString() {
        return qualified();
    }
}
