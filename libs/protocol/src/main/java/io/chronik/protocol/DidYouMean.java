package io.chronik.protocol;

import io.chronik.base.EditDistance;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Suggests existing names for one that does not exist. Tolerates typos, different case, different separators, and
/// a name that is only a prefix. Pure.
public final class DidYouMean {
    private static final int MOST = 3;
    private static final int SHORTEST_BEGINNING = 3;

    private record Near(String name, int distance) {}

    private DidYouMean() {}

    /// Returns `; did you mean a, b or c?` with the closest name first, or an empty string if none is close.
    public static String among(Collection<String> names, String written) {
        List<String> near = nearest(names, written);
        if (near.isEmpty()) {
            return "";
        }
        String last = near.getLast();
        String others = String.join(", ", near.subList(0, near.size() - 1));
        return "; did you mean " + (others.isEmpty() ? last : others + " or " + last) + "?";
    }

    static List<String> nearest(Collection<String> names, String written) {
        String plain = plain(written);
        return names.stream()
                .distinct()
                .map(name -> near(name, plain))
                .flatMap(Optional::stream)
                .sorted(Comparator.comparingInt(Near::distance).thenComparing(Near::name))
                .limit(MOST)
                .map(Near::name)
                .toList();
    }

    /// Up to a third of the letters may differ, but never all of them.
    private static Optional<Near> near(String name, String written) {
        String plain = plain(name);
        int allowed = Math.min(Math.max(1, written.length() / 3), Math.min(written.length(), plain.length()) - 1);
        int distance = Math.abs(plain.length() - written.length()) > allowed
                ? Integer.MAX_VALUE
                : EditDistance.between(written, plain);
        if (distance <= allowed) {
            return Optional.of(new Near(name, distance));
        }
        return isBeginning(written, plain) || isBeginning(plain, written)
                ? Optional.of(new Near(name, Math.abs(plain.length() - written.length()) + allowed))
                : Optional.empty();
    }

    private static boolean isBeginning(String part, String whole) {
        return part.length() >= SHORTEST_BEGINNING && whole.startsWith(part);
    }

    private static String plain(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[-_.:/\\s]", "");
    }
}
