package io.chronik.cli.security.tls;

import static java.nio.file.attribute.PosixFilePermissions.asFileAttribute;
import static java.nio.file.attribute.PosixFilePermissions.fromString;

import io.chronik.host.text.TextFile;
import io.chronik.protocol.Failure;
import io.chronik.tls.Pem;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileOwnerAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.UserPrincipal;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The directory with the CA and the administrator's credentials. It has mode 700, and its files have mode 600.
/// Files are replaced atomically, so an interrupted command can be run again.
///
///     authority.key      the CA's private key and certificates; it can issue a certificate for any user
///     authority.pem      the CA certificates that clients must trust; not secret
///     admin.pem          the administrator's key and certificate
///     admin.password     the administrator's SCRAM password
final class SecurityDirectory {
    static final String AUTHORITY = "authority.key";
    static final String TRUSTED = "authority.pem";
    static final String ADMIN = "admin.pem";
    static final String PASSWORD = "admin.password";

    private static final Set<PosixFilePermission> ENTER = fromString("rwx------");
    private static final Set<PosixFilePermission> READ = fromString("rw-------");

    private final Path directory;

    private SecurityDirectory(Path directory) {
        this.directory = directory;
    }

    /// Creates the directory if necessary, and restricts it to its owner.
    static SecurityDirectory in(Path directory) {
        Path whole = directory.toAbsolutePath().normalize();
        try {
            if (!Files.isDirectory(whole)) {
                Path parent = whole.getParent();
                if (parent != null) Files.createDirectories(parent);
                Files.createDirectory(whole, asFileAttribute(ENTER));
            }
            Files.setPosixFilePermissions(whole, ENTER);
            return new SecurityDirectory(whole);
        } catch (IOException e) {
            throw new Failure("cannot use the directory " + whole + ": " + e, e);
        }
    }

    Path file(String name) {
        return directory.resolve(name);
    }

    Optional<String> read(String name) {
        Path file = file(name);
        if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) return Optional.empty();
        try {
            return Optional.of(TextFile.read(file));
        } catch (IOException e) {
            throw new Failure("cannot read " + e.getMessage(), e);
        }
    }

    /// Replaces the file atomically. It is durable when this returns.
    void write(String name, String text) {
        try {
            Path whole = Files.createTempFile(directory, "." + name, ".new", asFileAttribute(READ));
            try (FileChannel channel = FileChannel.open(whole, StandardOpenOption.WRITE)) {
                var bytes = StandardCharsets.UTF_8.encode(text);
                while (bytes.hasRemaining()) channel.write(bytes);
                channel.force(true);
            }
            Files.move(whole, file(name), StandardCopyOption.ATOMIC_MOVE);
            try (FileChannel entries = FileChannel.open(directory)) {
                entries.force(true);
            }
        } catch (IOException e) {
            throw new Failure("cannot write " + file(name) + ": " + e, e);
        }
    }

    Optional<CertificateAuthority> authority() {
        return read(AUTHORITY)
                .map(text -> CertificateAuthority.read(text, file(AUTHORITY).toString()));
    }

    void checkNotExpired(CertificateAuthority authority, Instant now) {
        if (authority.hasExpired(now))
            throw new Failure("the CA in " + directory + " has expired; replace it with `chronik security renew --ca`");
    }

    /// Gives the directory and its files to the owner of `other`, for a command that another user runs, such as
    /// root.
    void giveToOwnerOf(Path other) {
        try (Stream<Path> all = Files.walk(directory, 1)) {
            UserPrincipal owner = Files.getOwner(other);
            for (Path each : all.toList()) {
                var file = Files.getFileAttributeView(each, FileOwnerAttributeView.class, LinkOption.NOFOLLOW_LINKS);
                if (!file.getOwner().equals(owner)) file.setOwner(owner);
            }
        } catch (IOException e) {
            throw new Failure("cannot give " + directory + " to the owner of " + other + ": " + e, e);
        }
    }

    /// Writes the trusted certificates first, so that they always include the CA that signs.
    void save(CertificateAuthority authority) {
        write(TRUSTED, Pem.text(authority.trusted()));
        write(AUTHORITY, authority.pem());
    }

    @Override
    public String toString() {
        return directory.toString();
    }
}
