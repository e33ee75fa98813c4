package io.chronik.host.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ConfiguratorRank;
import ch.qos.logback.core.spi.ContextAwareBase;
import io.chronik.metadata.config.Printable;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Configures Logback in code, as a service provider, because parsing an XML file would take a tenth of the startup
/// time budget. `-Dlogback.configurationFile` overrides it.
///
/// Chronik logs from INFO and libraries from WARN. `CHRONIK_LOG_LEVEL` changes Chronik's level.
@ConfiguratorRank(ConfiguratorRank.CUSTOM_HIGH_PRIORITY)
public final class LogSetUp extends ContextAwareBase implements Configurator {
    static final String OURS = "io.chronik";

    @Override
    public ExecutionStatus configure(LoggerContext context) {
        if (System.getProperty("logback.configurationFile") != null) return ExecutionStatus.INVOKE_NEXT_IF_ANY;
        String formatName = setting(Logging.FORMAT_PROPERTY, Logging.FORMAT_VARIABLE, "text");
        String levelName = setting(Logging.LEVEL_PROPERTY, Logging.LEVEL_VARIABLE, "INFO");
        Optional<LogFormat> format = LogFormat.parse(formatName);
        Level ours = Level.toLevel(levelName, Level.INFO);

        LogOutput output = new LogOutput(System.err, format.orElse(LogFormat.TEXT));
        output.setContext(context);
        output.start();
        Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        root.setLevel(ours.isGreaterOrEqual(Level.WARN) ? ours : Level.WARN);
        root.addAppender(output);
        // Avro warns about flaws in users' schemas, and quotes them, each time it parses one.
        context.getLogger("org.apache.avro").setLevel(Level.ERROR);
        Logger chronik = context.getLogger(OURS);
        chronik.setLevel(ours);
        if (format.isEmpty())
            chronik.atWarn()
                    .addKeyValue(Logging.FORMAT_VARIABLE, Printable.text(formatName))
                    .log("unknown log format, using text; valid formats are text and json");
        if (Level.toLevel(levelName, null) == null)
            chronik.atWarn()
                    .addKeyValue(Logging.LEVEL_VARIABLE, Printable.text(levelName))
                    .log("unknown log level, using INFO; valid levels are TRACE, DEBUG, INFO, WARN and ERROR");
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    private static String setting(String property, String variable, String otherwise) {
        @Nullable String value = System.getProperty(property, System.getenv(variable));
        return value == null || value.isBlank() ? otherwise : value.strip();
    }
}
