package io.chronik.tls;

import io.chronik.host.files.DamagedFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/// The files of [ClusterTls], and one more with a checksummed copy of all of them. A node cannot fetch these again,
/// because it needs them to reach the other nodes. Not thread-safe.
///
/// Both PEM files name their copy in a first line, and a copy that neither names is ignored. That is an older one,
/// or `chronik security admit` or an earlier release has replaced the files since.
final class StoredTls {
    private static final String COPY = "copy";
    private static final String MARK = "# Belongs to copy ";
    /// The certificate is written last, because the other files are ignored without it.
    private static final List<String> NAMES =
            List.of(ClusterTls.KEY, ClusterTls.AUTHORITIES, ClusterTls.SECURITY, ClusterTls.CERTIFICATE);

    private final Path directory;
    private final DamagedFiles damaged;
    /// What the files must hold, in the order of their names. Empty without a certificate.
    private List<String> texts = List.of();

    StoredTls(Path dataDir) {
        this.directory = dataDir.resolve(ClusterTls.DIRECTORY);
        this.damaged = new DamagedFiles(dataDir);
    }

    /// Repairs the files from their copy, unless that is the damaged or the older one.
    void recover() throws IOException {
        List<String> copied = decode(found(COPY));
        if (copied.isEmpty()) return;
        String mark = markOf(copied.getLast());
        if (!markOf(found(ClusterTls.CERTIFICATE)).equals(mark)
                && !markOf(found(ClusterTls.AUTHORITIES)).equals(mark)) return;
        texts = copied;
        verify();
    }

    String read(String name) throws IOException {
        String text = Files.readString(directory.resolve(name), StandardCharsets.US_ASCII);
        return text.substring(markOf(text).length());
    }

    /// Whether the files are under the protection of the copy.
    boolean hasCopy() {
        return !texts.isEmpty();
    }

    /// Stores these beside the node's key.
    void write(String authorities, String security, String certificate, Optional<KeyPair> issuer) throws IOException {
        String key = NodeKey.withIssuer(read(ClusterTls.KEY), issuer);
        String mark = MARK + checksum(authorities + security + certificate) + "\n";
        texts = Stream.of(key, mark + authorities, security, mark + certificate)
                .map(text -> new String(text.getBytes(StandardCharsets.US_ASCII), StandardCharsets.US_ASCII))
                .toList();
        replaceDiffering(_ -> {});
    }

    void verify() throws IOException {
        if (hasCopy()) replaceDiffering(damaged::keep);
    }

    private void replaceDiffering(Consumer<Path> beforeReplacing) throws IOException {
        replace(COPY, encode(texts), beforeReplacing);
        for (int i = 0; i < NAMES.size(); i++) replace(NAMES.get(i), texts.get(i), beforeReplacing);
    }

    private void replace(String name, String text, Consumer<Path> before) throws IOException {
        if (found(name).equals(text)) return;
        before.accept(directory.resolve(name));
        NodeKey.write(directory.resolve(name), text);
    }

    private String found(String name) {
        return DamagedFiles.textOf(directory.resolve(name));
    }

    private static String markOf(String text) {
        return text.startsWith(MARK) ? text.substring(0, text.indexOf('\n') + 1) : "";
    }

    /// The checksum and the texts, separated by NUL.
    private static String encode(List<String> texts) {
        String body = String.join("\0", texts);
        return checksum(body) + "\0" + body;
    }

    private static List<String> decode(String copy) {
        List<String> texts = Stream.of(copy.split("\0", -1)).skip(1).toList();
        return texts.size() == NAMES.size() && encode(texts).equals(copy) ? texts : List.of();
    }

    private static String checksum(String text) {
        CRC32C crc = new CRC32C();
        crc.update(text.getBytes(StandardCharsets.UTF_8));
        return Long.toHexString(crc.getValue());
    }
}
