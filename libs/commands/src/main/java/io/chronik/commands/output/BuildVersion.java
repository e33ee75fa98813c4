package io.chronik.commands.output;

import java.io.IOException;
import java.io.InputStream;
import java.util.Properties;

/// The version and the commit that the build wrote into the jar.
public final class BuildVersion {
    private static final String VERSIONS = "/io/chronik/cli/version.properties";
    private static final String COMMIT = "/io/chronik/cli/commit.properties";

    private BuildVersion() {}

    /// The version, for example `0.2.0-SNAPSHOT`; `unknown` when the classes did not come from the build.
    public static String text() {
        return property(VERSIONS, "version");
    }

    /// The abbreviated commit, with `-dirty` if the sources differed from it, or `unknown`.
    public static String commit() {
        return property(COMMIT, "commit");
    }

    /// The version with its commit, for example `0.2.0+56d5fe4c01`: one word, in the syntax of semantic versioning.
    public static String withCommit() {
        String commit = commit();
        return commit.equals("unknown") ? text() : text() + "+" + commit;
    }

    /// The Kafka release whose protocol this is.
    public static String ofProtocol() {
        return property(VERSIONS, "kafka");
    }

    private static String property(String resource, String name) {
        Properties properties = new Properties();
        try (InputStream in = BuildVersion.class.getResourceAsStream(resource)) {
            if (in != null) {
                properties.load(in);
            }
        } catch (IOException e) {
            return "unknown";
        }
        String value = properties.getProperty(name, "unknown");
        return value.startsWith("$") ? "unknown" : value;
    }
}
