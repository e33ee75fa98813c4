package io.chronik.registry.state;

import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePSet;

/// An entry of a sorted index between schemas and versions. All entries with the same `from` are adjacent.
record IndexLink<F extends Comparable<F>, T extends Comparable<T>>(
        F from, @Nullable T to) implements Comparable<IndexLink<F, T>> {

    /// Everything that `from` is linked to, in order.
    static <F extends Comparable<F>, T extends Comparable<T>> Stream<T> targets(
            TreePSet<IndexLink<F, T>> index, F from) {
        // A link to null is never stored. It sorts before the others, so the search starts there.
        return Stream.iterate(
                        index.higher(new IndexLink<F, T>(from, null)),
                        link -> link != null && link.from.equals(from),
                        index::higher)
                .map(link -> Objects.requireNonNull(link.to));
    }

    @Override
    public int compareTo(IndexLink<F, T> other) {
        int byFrom = from.compareTo(other.from);
        if (byFrom != 0) return byFrom;
        if (to == null || other.to == null) return Boolean.compare(to != null, other.to != null);
        return to.compareTo(other.to);
    }
}
