package io.chronik.cli.client;

import java.nio.file.Path;

/// A command for the administrator that `chronik security init` has made: unless somebody names other properties, it
/// comes as that one when the files are below the directory that it is started in.
public abstract class AdministratorCommand extends ClientCommand {
    /// Where the files are when nobody says otherwise.
    public static final String DIRECTORY = "chronik-security";

    public static final String PROPERTIES = "admin.properties";

    protected AdministratorCommand() {
        connection.useByDefault(Path.of(DIRECTORY, PROPERTIES));
    }
}
