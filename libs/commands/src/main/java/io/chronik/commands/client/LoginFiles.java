package io.chronik.commands.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.protocol.Failure;
import io.chronik.protocol.Json;
import io.chronik.protocol.JsonObject;
import java.io.File;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The directory of a user's logins: a file for each cluster, and its CA certificates. Only the user can read them.
public record LoginFiles(Path directory) {
    public static final String CA = ".ca.pem";
    public static final String CLUSTER_CA = ".cluster-ca.pem";
    private static final String LOGIN = ".login";

    public static LoginFiles of(Map<String, String> environment) {
        String chosen = environment.getOrDefault("CHRONIK_LOGIN_DIR", "");
        if (!chosen.isEmpty()) return new LoginFiles(Path.of(chosen).toAbsolutePath());
        String state = environment.getOrDefault("XDG_STATE_HOME", "");
        String home = environment.getOrDefault("HOME", System.getProperty("user.home"));
        Path base = state.startsWith("/") ? Path.of(state) : Path.of(home, ".local", "state");
        return new LoginFiles(base.resolve("chronik", "logins").toAbsolutePath());
    }

    /// The latest first, including those that have expired.
    public List<StoredLogin> all() {
        File[] files = directory.toFile().listFiles();
        if (files == null) return List.of();
        return Stream.of(files)
                .filter(file -> file.getName().endsWith(LOGIN))
                .sorted(Comparator.comparingLong(File::lastModified).reversed())
                .map(file -> read(file.toPath()))
                .toList();
    }

    /// The latest login at `url`; without one, at `bootstrap`; and if that is empty too, of all.
    public Optional<StoredLogin> find(Optional<String> url, String bootstrap) {
        if (url.isPresent())
            return all().stream().filter(each -> each.url().equals(url.get())).findFirst();
        List<String> addresses = addresses(bootstrap);
        return all().stream()
                .filter(login -> addresses.isEmpty()
                        || login.endpoints().stream().anyMatch(each -> addresses.contains(each.address())))
                .findFirst()
                .or(() -> LoginConnection.find(all(), addresses).map(LoginConnection::login));
    }

    /// Splits a list of bootstrap servers, which may be empty.
    public static List<String> addresses(String bootstrap) {
        return bootstrap.isBlank() ? List.of() : new BootstrapServers("bootstrap servers", bootstrap).addresses();
    }

    private static StoredLogin read(Path file) {
        try {
            return StoredLogin.parse(JsonObject.parse(Files.readString(file)));
        } catch (IOException | Failure e) {
            throw new Failure("cannot read the login in " + file + "; delete the file, and run `chronik login`", e);
        }
    }

    public void save(StoredLogin login) {
        var _ = write(login.clusterId(), LOGIN, Json.line(login) + "\n");
    }

    /// Replaces one of a cluster's files atomically, and returns its path.
    public Path write(String clusterId, String suffix, String text) {
        try {
            Files.createDirectories(directory, mode("rwx------"));
            Path written = Files.writeString(Files.createTempFile(directory, "new", ".tmp", mode("rw-------")), text);
            return Files.move(written, file(clusterId, suffix), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new Failure("cannot store the login in " + directory + " (" + e + "); set CHRONIK_LOGIN_DIR", e);
        }
    }

    public void delete(StoredLogin login) {
        try {
            for (String suffix : List.of(LOGIN, CA, CLUSTER_CA)) Files.deleteIfExists(file(login.clusterId(), suffix));
        } catch (IOException e) {
            throw new Failure("cannot delete the login in " + directory + " (" + e + ")", e);
        }
    }

    private Path file(String clusterId, String suffix) {
        return directory.resolve(URLEncoder.encode(clusterId, UTF_8) + suffix);
    }

    private static FileAttribute<?> mode(String permissions) {
        return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions));
    }
}
