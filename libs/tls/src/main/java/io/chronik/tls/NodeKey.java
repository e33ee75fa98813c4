package io.chronik.tls;

import io.chronik.host.files.DamagedFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.util.Optional;
import java.util.Set;

/// The key pair that a node generates for itself. Only the node's user can read the file, and the private key never
/// leaves the machine.
final class NodeKey {
    /// Begins a second pair, that of the node's issuer. Earlier releases read only the first.
    private static final String ISSUER = "# The issuer with which this node renews its certificate\n";

    private NodeKey() {}

    static KeyPair read(Path file) throws InvalidKeysException {
        try {
            return parse(Files.readString(file, StandardCharsets.US_ASCII), file.toString());
        } catch (IOException e) {
            throw new InvalidKeysException("cannot read " + file, e);
        }
    }

    /// The keys of the node's issuer in the `text` of a key file.
    static Optional<KeyPair> issuer(String text) throws InvalidKeysException {
        int at = text.indexOf(ISSUER);
        return at < 0 ? Optional.empty() : Optional.of(parse(text.substring(at), "the issuer in " + ClusterTls.KEY));
    }

    /// The `text` of a key file with these keys of the issuer, or without any.
    static String withIssuer(String text, Optional<KeyPair> issuer) {
        int at = text.indexOf(ISSUER);
        return (at < 0 ? text : text.substring(0, at))
                + issuer.map(pair -> ISSUER + text(pair)).orElse("");
    }

    /// Generates a key pair and writes it to `file`.
    static KeyPair make(Path file) throws IOException {
        KeyPair pair = generate();
        write(file, text(pair));
        return pair;
    }

    static KeyPair generate() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has this curve", e);
        }
    }

    private static KeyPair parse(String text, String what) throws InvalidKeysException {
        return new KeyPair(Pem.publicKey(text, what), Pem.key(text, null, what));
    }

    private static String text(KeyPair pair) {
        return Pem.block("PRIVATE KEY", pair.getPrivate().getEncoded())
                + Pem.block("PUBLIC KEY", pair.getPublic().getEncoded());
    }

    /// Replaces `file` atomically. The content is never readable by other users, not even while it is written.
    static void write(Path file, String text) throws IOException {
        Path directory = file.toAbsolutePath().getParent();
        if (directory != null && !Files.isDirectory(directory)) DamagedFiles.createPrivateFolder(directory);
        Path unfinished = file.resolveSibling(file.getFileName() + ".new");
        Files.deleteIfExists(unfinished);
        try (FileChannel channel = FileChannel.open(
                unfinished,
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))) {
            ByteBuffer bytes = StandardCharsets.US_ASCII.encode(text);
            while (bytes.hasRemaining()) channel.write(bytes);
            channel.force(true);
        }
        Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
