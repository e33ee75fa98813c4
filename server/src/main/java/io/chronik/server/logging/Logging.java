package io.chronik.server.logging;

/// How this process logs. Logback finds its set-up in [LogSetUp] by itself; this is for what the command line decides.
/// Logs go to stderr: stdout belongs to the banner, the ready line, and what commands print.
public final class Logging {
    /// System property and environment variable that name the format before anything is logged.
    public static final String FORMAT_PROPERTY = "chronik.log.format";

    static final String FORMAT_VARIABLE = "CHRONIK_LOG_FORMAT";
    public static final String LEVEL_PROPERTY = "chronik.log.level";
    static final String LEVEL_VARIABLE = "CHRONIK_LOG_LEVEL";

    private Logging() {}
}
