package io.chronik.schemas.json.graph;

import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/// A place in a schema, such as `#/properties/id`. The text is only built for a message.
public final class Pointer {
    public static final Pointer ROOT = new Pointer(null, "#");

    private final @Nullable Pointer parent;
    private final String segment;

    private Pointer(@Nullable Pointer parent, String segment) {
        this.parent = parent;
        this.segment = segment;
    }

    /// The root of a referenced document.
    static Pointer rootOf(String documentName) {
        return new Pointer(null, printable(documentName) + "#");
    }

    public Pointer child(String name) {
        return new Pointer(this, name);
    }

    public Pointer child(String keyword, Object nameOrIndex) {
        return child(keyword).child(nameOrIndex.toString());
    }

    @Override
    public String toString() {
        var segments = new ArrayDeque<String>();
        Pointer at = this;
        while (at.parent != null) {
            segments.addFirst(printable(at.segment).replace("~", "~0").replace("/", "~1"));
            at = at.parent;
        }
        segments.addFirst(at.segment);
        return String.join("/", segments);
    }

    private static String printable(String name) {
        String quoted = JsonText.quoted(name);
        return quoted.substring(1, quoted.length() - 1);
    }
}
