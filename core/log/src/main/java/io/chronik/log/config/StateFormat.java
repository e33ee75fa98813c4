package io.chronik.log.config;

/// The format in which a log writes what it knows beyond its batches. Every format is always read.
public enum StateFormat {
    /// Releases up to metadata version 9 can read it.
    LEGACY,
    /// Allowed once metadata version 10 is finalized.
    CURRENT
}
