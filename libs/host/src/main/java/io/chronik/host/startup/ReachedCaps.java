package io.chronik.host.startup;

import io.chronik.base.Cap;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.LoggerFactory;

/// Records for tests which [Cap]s are reached. Each becomes an empty file at once, so a process that is killed loses
/// none, and all processes of a test run can share the directory. Thread-safe.
public final class ReachedCaps {
    /// A system property with the absolute path of an existing directory.
    public static final String DIRECTORY_PROPERTY = "chronik.test.caps.directory";

    private final Path directory;
    private final Set<String> recorded = ConcurrentHashMap.newKeySet();

    private ReachedCaps(Path directory) {
        this.directory = directory;
    }

    public static void recordIfRequested() {
        String directory = System.getProperty(DIRECTORY_PROPERTY);
        if (directory != null) Cap.onReached(new ReachedCaps(Path.of(directory))::onReached);
    }

    private void onReached(String name) {
        if (!recorded.add(name)) return;
        try {
            Files.createFile(directory.resolve(name));
        } catch (FileAlreadyExistsException _) {
            // Another process has reached it too.
        } catch (IOException failure) {
            LoggerFactory.getLogger(ReachedCaps.class)
                    .atWarn()
                    .addKeyValue("cap", name)
                    .setCause(failure)
                    .log("could not record that a cap was reached");
        }
    }
}
