package io.chronik.commands.client;

import java.nio.file.Path;

/// A command that authenticates as the administrator created by `chronik security init`, if that administrator's
/// files are under the working directory and the user passed no other client properties.
public abstract class AdministratorCommand extends ClientCommand {
    /// The default directory for the CA and the administrator's files.
    public static final String DIRECTORY = "chronik-security";

    public static final String PROPERTIES = "admin.properties";

    protected AdministratorCommand() {
        connection.useByDefault(Path.of(DIRECTORY, PROPERTIES));
    }
}
