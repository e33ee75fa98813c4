package io.chronik.registry.state;

/// A schema's id with the context in which it is unique.
public record ContextualId(String context, int id) implements Comparable<ContextualId> {
    @Override
    public int compareTo(ContextualId other) {
        int byContext = context.compareTo(other.context);
        return byContext != 0 ? byContext : Integer.compare(id, other.id);
    }
}
