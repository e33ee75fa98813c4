package io.chronik.host.config.loader;

import io.chronik.host.text.TextFile;
import io.chronik.metadata.config.ListValue;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/// One of Kafka's three config providers (KIP-421, KIP-887, KIP-993). Kafka's own classes leave a placeholder in place
/// when they find nothing; these say why they found nothing.
///
/// `restriction` is the value of the provider's one parameter, and `restrictedBy` the name of that setting.
record ConfigProvider(Kind kind, String restriction, String restrictedBy) {
    enum Kind {
        ENV("EnvVarConfigProvider", "allowlist.pattern"),
        FILE("FileConfigProvider", "allowed.paths"),
        DIRECTORY("DirectoryConfigProvider", "allowed.paths");

        /// Kafka adopted this provider from Strimzi.
        private static final String STRIMZI_ENV = "io.strimzi.kafka.EnvVarConfigProvider";

        final String className;
        final String parameter;

        Kind(String simpleName, String parameter) {
            this.className = "org.apache.kafka.common.config.provider." + simpleName;
            this.parameter = parameter;
        }

        static Optional<Kind> ofClass(String name) {
            if (name.equals(STRIMZI_ENV)) return Optional.of(ENV);
            for (Kind kind : values()) if (kind.className.equals(name)) return Optional.of(kind);
            return Optional.empty();
        }
    }

    /// A placeholder has no value. The message says why and what to do, and quotes no content of a file or variable.
    static final class Unresolved extends Exception {
        private static final long serialVersionUID = 1L;

        Unresolved(String message) {
            super(message);
        }
    }

    /// What is wrong with the restriction; empty when it can be enforced.
    Optional<String> problem() {
        if (kind != Kind.ENV)
            return allowedPaths().stream()
                    .filter(path -> !path.startsWith("/"))
                    .findFirst()
                    .map(path -> restrictedBy + ": '" + path + "' is not an absolute path; start it with /");
        try {
            var _ = Pattern.compile(restriction);
            return Optional.empty();
        } catch (PatternSyntaxException e) {
            return Optional.of(restrictedBy + " is not a regular expression (" + e.getDescription()
                    + "); write one such as ^KAFKA_.*");
        }
    }

    /// Blocks on the disk.
    String value(String path, String key, Map<String, String> environment) throws Unresolved {
        return switch (kind) {
            case ENV -> variable(path, key, environment);
            case FILE -> property(allowed(path), key);
            case DIRECTORY -> fileIn(allowed(path), key);
        };
    }

    private String variable(String path, String name, Map<String, String> environment) throws Unresolved {
        if (!path.isEmpty()) throw new Unresolved("this provider takes only the name of a variable; remove the path");
        if (!restriction.isEmpty() && !name.matches(restriction))
            throw new Unresolved(restrictedBy + " does not allow the variable " + name + "; extend the pattern");
        String value = environment.get(name);
        if (value == null) throw new Unresolved("the environment variable " + name + " is not set; set it");
        return value;
    }

    private static String property(Path file, String key) throws Unresolved {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(read(file)));
        } catch (IOException | IllegalArgumentException e) {
            throw new Unresolved(file + " is not a properties file; write \\\\ for each backslash in it");
        }
        String value = properties.getProperty(key);
        if (value == null) throw new Unresolved(file + " has no key " + key + "; add the line " + key + "=VALUE");
        return value;
    }

    private static String fileIn(Path directory, String name) throws Unresolved {
        if (name.contains("/"))
            throw new Unresolved("the key must be the name of a file directly in " + directory + "; remove the /");
        return read(path(directory + "/" + name));
    }

    /// Symbolic links and `..` are followed first, so neither leads out of an allowed directory.
    private Path allowed(String text) throws Unresolved {
        if (text.isEmpty()) throw new Unresolved("this provider needs a path; write ${PROVIDER:PATH:KEY}");
        Path path = path(text);
        if (restriction.isEmpty()) return path;
        for (String allowed : allowedPaths()) if (real(path).startsWith(real(path(allowed)))) return path;
        throw new Unresolved(restrictedBy + " does not allow " + text + "; add the path there");
    }

    private List<String> allowedPaths() {
        return ListValue.elements(restriction);
    }

    private static Path path(String text) throws Unresolved {
        try {
            return Path.of(text);
        } catch (InvalidPathException e) {
            throw new Unresolved(text + " is not a valid path; correct it");
        }
    }

    private static Path real(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException missing) {
            return path.toAbsolutePath().normalize();
        }
    }

    private static String read(Path file) throws Unresolved {
        try {
            return TextFile.read(file);
        } catch (IOException e) {
            throw new Unresolved("cannot read " + e.getMessage());
        }
    }
}
