package io.chronik.schemas.protobuf.descriptor;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A node in the tree of the names that a schema and its imports define. The root has an empty name.
final class Symbol {
    enum Kind {
        PACKAGE,
        MESSAGE,
        ENUM,
        EXTENSION
    }

    private final @Nullable Symbol parent;
    private final String fullName;
    private final Map<String, Symbol> children = new HashMap<>();

    /// Every symbol of the tree, so that a lookup does not walk down from the root.
    private final Map<String, Symbol> byFullName;

    /// Files that do not see each other may define the same name.
    private final Map<String, Kind> kindByFile = new HashMap<>();

    private Symbol(@Nullable Symbol parent, String fullName) {
        this.parent = parent;
        this.fullName = fullName;
        this.byFullName = parent == null ? new HashMap<>() : parent.byFullName;
    }

    static Symbol newRoot() {
        return new Symbol(null, "");
    }

    Symbol define(String name, Kind kind, String file) {
        Symbol child = children.computeIfAbsent(name, _ -> new Symbol(this, DerivedNames.qualify(fullName, name)));
        byFullName.put(child.fullName, child);
        child.kindByFile.put(file, kind);
        return child;
    }

    @Nullable
    Symbol parent() {
        return parent;
    }

    String fullName() {
        return fullName;
    }

    Map<String, Kind> kindByFile() {
        return kindByFile;
    }

    @Nullable
    Symbol child(String name) {
        return children.get(name);
    }

    @Nullable
    Symbol descendant(String dottedName) {
        return dottedName.isEmpty() ? this : byFullName.get(DerivedNames.qualify(fullName, dottedName));
    }
}
