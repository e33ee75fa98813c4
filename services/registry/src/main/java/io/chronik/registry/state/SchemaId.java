package io.chronik.registry.state;

/// A schema's id with the context in which it is unique.
public record SchemaId(String context, int id) implements Comparable<SchemaId> {
    @Override
    public int compareTo(SchemaId other) {
        int byContext = context.compareTo(other.context);
        return byContext != 0 ? byContext : Integer.compare(id, other.id);
    }
}
