package io.chronik.host.logging;

/// The system properties and environment variables that [LogSetUp] reads. Logs go to stderr, because stdout is for
/// the banner, the ready line and the output of commands.
public final class Logging {
    /// The properties take effect only if they are set before anything is logged.
    public static final String FORMAT_PROPERTY = "chronik.log.format";

    static final String FORMAT_VARIABLE = "CHRONIK_LOG_FORMAT";
    public static final String LEVEL_PROPERTY = "chronik.log.level";
    static final String LEVEL_VARIABLE = "CHRONIK_LOG_LEVEL";

    private Logging() {}
}
