package io.chronik.security.audit;

import io.chronik.host.config.NodeSettings;
import io.chronik.host.logging.LogFile;
import io.chronik.host.startup.StartFailure;
import io.chronik.server.feature.NodeContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Chooses where the [AuditLog] goes: to `chronik.audit.log.file`, or else to the node's log.
public final class AuditFile {
    private static final String SETTING = "chronik.audit.log.file";

    private AuditFile() {}

    /// @throws StartFailure if the file cannot be written
    public static Logger logger(NodeContext node) {
        NodeSettings settings = node.config().settings();
        String name = settings.text(SETTING).orElse("").strip();
        if (name.isEmpty()) return LoggerFactory.getLogger(AuditLog.class);
        try {
            Path dataDir = node.config().storage().directory().toAbsolutePath().normalize();
            Path path = Path.of(name).toAbsolutePath().normalize();
            if (path.startsWith(dataDir)) Files.createDirectories(dataDir);
            LogFile file = new LogFile(
                    path,
                    settings.longNumber("chronik.audit.log.max.bytes"),
                    settings.number("chronik.audit.log.max.files"));
            node.health()
                    .add(() -> file.problem().stream()
                            .map(problem -> "Node " + node.config().nodeId() + " cannot write its audit log " + path
                                    + " (" + problem + "). The lines go to the node's log until you repair that.")
                            .toList());
            return file.logger(AuditLog.class);
        } catch (IOException | InvalidPathException e) {
            throw new StartFailure(
                    "cannot write " + SETTING + "=" + name + " (" + e
                            + "); name a file in an existing directory that the node's user can write",
                    e);
        }
    }
}
