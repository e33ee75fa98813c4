package io.chronik.quorum.directory;

import io.chronik.host.files.DamagedFiles;
import io.chronik.log.disk.CheckpointFile;
import io.chronik.log.disk.FileDisk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/// Stores the text of [NodeProperties] twice, under a checksum and a revision, so that one damaged, missing or
/// older file does no harm. An earlier release ignores both keys and writes only `node.properties`, without them.
record PropertiesCopies(Path file, Path copy) {
    static final String COPY_NAME = NodeProperties.FILE_NAME + ".copy";

    private static final String CHECKSUM = "checksum";
    private static final String REVISION = "revision";

    static PropertiesCopies in(Path dataDir) {
        return new PropertiesCopies(dataDir.resolve(NodeProperties.FILE_NAME), dataDir.resolve(COPY_NAME));
    }

    /// The file to read, which does not exist in a new directory.
    ///
    /// @throws UnusableDataDirectory if neither matches its checksum
    Path best() {
        String text = DamagedFiles.textOf(file);
        String copied = DamagedFiles.textOf(copy);
        boolean isSealed = text.contains(CHECKSUM + "=") || text.contains(REVISION + "=");
        if (!isIntact(copied)) {
            if (isSealed && !isIntact(text))
                throw new UnusableDataDirectory(file + " and its copy are damaged; restore it from a backup");
            return file;
        }
        if (!isSealed) {
            boolean isOfEarlierRelease = text.startsWith("#") && text.endsWith("\n") && text.indexOf(0) < 0;
            return isOfEarlierRelease ? file : copy;
        }
        // An operator undoes a recovery by putting back the file from before it.
        boolean isOlder =
                revision(text) < revision(copied) && value(text, "quorum.id").equals(value(copied, "quorum.id"));
        return isIntact(text) && !isOlder ? file : copy;
    }

    /// The copy is not fsynced: the next check replaces one that a power failure has lost.
    void write(String properties) throws IOException {
        long revision = 1 + Math.max(revision(DamagedFiles.textOf(file)), revision(DamagedFiles.textOf(copy)));
        String text = sealed(REVISION + "=" + revision + "\n" + properties);
        NodeProperties.write(file, text);
        CheckpointFile.replace(new FileDisk(), copy, StandardCharsets.UTF_8.encode(text), CheckpointFile.Sync.LATER);
    }

    boolean isFileDamaged() {
        return isIntact(DamagedFiles.textOf(copy)) && best().equals(copy);
    }

    boolean areIntact() {
        String text = DamagedFiles.textOf(file);
        return isIntact(text) && text.equals(DamagedFiles.textOf(copy));
    }

    private static boolean isIntact(String text) {
        return text.equals(sealed(text.substring(text.indexOf('\n') + 1)));
    }

    private static String sealed(String body) {
        CRC32C crc = new CRC32C();
        crc.update(body.getBytes(StandardCharsets.UTF_8));
        return CHECKSUM + "=" + Long.toHexString(crc.getValue()) + "\n" + body;
    }

    private static long revision(String text) {
        return isIntact(text) ? Long.parseLong(value(text, REVISION)) : 0;
    }

    private static String value(String text, String key) {
        int at = text.indexOf("\n" + key + "=");
        return at < 0 ? "" : text.substring(at + key.length() + 2).split("\n", 2)[0];
    }
}
