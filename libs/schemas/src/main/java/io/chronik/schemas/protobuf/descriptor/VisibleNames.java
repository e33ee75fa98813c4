package io.chronik.schemas.protobuf.descriptor;

import io.chronik.schemas.protobuf.descriptor.Symbol.Kind;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Looks up names as one file sees them: its own, those of its imports, and those that they import publicly.
record VisibleNames(Symbol root, Set<String> files) {
    record Resolved(String fullName, Kind kind) {}

    Optional<Resolved> type(String scope, String name) {
        return resolve(scope, name, false);
    }

    Optional<Resolved> extension(String scope, String name) {
        return resolve(scope, name, true);
    }

    /// How people write a type in `scope`: without the package and the enclosing messages that the two share, unless
    /// that would mean another type.
    String shortName(String packageName, String scope, String absoluteName) {
        String fullName = absoluteName.substring(1);
        int shared = 0;
        String scopePrefix = scope + ".";
        for (int i = 0; i < Math.min(scopePrefix.length(), fullName.length()); i++) {
            if (scopePrefix.charAt(i) != fullName.charAt(i)) break;
            if (fullName.charAt(i) == '.' && i >= packageName.length()) shared = i + 1;
        }
        for (String candidate : new String[] {fullName.substring(shared), fullName}) {
            boolean resolves = type(scope, candidate)
                    .filter(type -> type.fullName().equals(fullName))
                    .isPresent();
            if (resolves && !isKeyword(candidate)) return candidate;
        }
        return absoluteName;
    }

    /// Keywords and scalar types are lower-case words, and types hardly ever are.
    private static boolean isKeyword(String name) {
        return name.chars().allMatch(c -> Character.isLowerCase(c) || Character.isDigit(c));
    }

    /// The first part of a name is searched from the innermost scope outwards, and the rest only inside that match.
    private Optional<Resolved> resolve(String scope, String name, boolean extension) {
        if (name.startsWith(".")) return matching(root.descendant(name.substring(1)), extension);
        int dot = name.indexOf('.');
        String first = dot < 0 ? name : name.substring(0, dot);
        for (Symbol outer = root.descendant(scope); outer != null; outer = outer.parent()) {
            Symbol symbol = outer.child(first);
            if (dot < 0) {
                Optional<Resolved> match = matching(symbol, extension);
                if (match.isPresent()) return match;
            } else if (symbol != null
                    && kind(symbol).filter(kind -> kind != Kind.EXTENSION).isPresent()) {
                return matching(outer.descendant(name), extension);
            }
        }
        return Optional.empty();
    }

    private Optional<Resolved> matching(@Nullable Symbol symbol, boolean extension) {
        if (symbol == null) return Optional.empty();
        return kind(symbol)
                .filter(kind -> kind != Kind.PACKAGE && (kind == Kind.EXTENSION) == extension)
                .map(kind -> new Resolved(symbol.fullName(), kind));
    }

    private Optional<Kind> kind(Symbol symbol) {
        for (var definition : symbol.kindByFile().entrySet()) {
            if (files.contains(definition.getKey())) return Optional.of(definition.getValue());
        }
        return Optional.empty();
    }
}
