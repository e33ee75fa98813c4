package io.chronik.replication;

/// Says that a partition is a read-only mirror of `link`. A mirror is `sealed` while it is being promoted: it takes
/// nothing more from its source, and nothing from clients yet.
public record MirrorRole(String link, boolean sealed) {}
