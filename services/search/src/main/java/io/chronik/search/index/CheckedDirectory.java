package io.chronik.search.index;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.lucene.index.CorruptIndexException;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.store.FilterDirectory;
import org.apache.lucene.store.FilterIndexOutput;
import org.apache.lucene.store.IOContext;
import org.apache.lucene.store.IndexInput;
import org.apache.lucene.store.IndexOutput;
import org.apache.lucene.store.MMapDirectory;

/// Notices when a file of an open index changes, rots or disappears. Lucene writes each file once, and its searches
/// would read it without verifying a checksum. Thread-safe.
final class CheckedDirectory extends FilterDirectory {
    private final Path path;
    private final Map<String, Stamp> stamps = new ConcurrentHashMap<>();
    private final Set<String> searched = ConcurrentHashMap.newKeySet();
    private final Map<String, BlockChecksums> checksums = new ConcurrentHashMap<>();
    private final BlockChecksums.Round round = new BlockChecksums.Round();

    private record Stamp(long sizeBytes, FileTime modified) {}

    CheckedDirectory(Path path) throws IOException {
        super(new MMapDirectory(path));
        this.path = path;
        for (String name : listAll()) {
            if (!name.equals(IndexWriter.WRITE_LOCK_NAME)) stamps.put(name, stamp(name));
            // Lucene never writes to an index whose lock file is not empty.
            else if (fileLength(name) > 0) deleteFile(name);
        }
    }

    /// The files that searches read. Lucene reads the others once, and verifies them as it does so.
    Set<String> searchedFiles() {
        return Collections.unmodifiableSet(searched);
    }

    /// Whatever this thread reads from now on is verified again. Call it before each search.
    void verifyAnew() {
        round.begin();
    }

    /// Verifies the whole file, unless that has been done.
    BlockChecksums verify(String name) throws IOException {
        BlockChecksums known = checksums.get(name);
        if (known != null) return known;
        try (IndexInput file = in.openInput(name, IOContext.READONCE)) {
            known = BlockChecksums.of(file, round);
        }
        checksums.put(name, known);
        return known;
    }

    void requireAllUnchanged() throws IOException {
        verifyAnew();
        requireUnchanged(stamps.keySet());
    }

    void requireUnchanged(Set<String> names) throws IOException {
        if (round.hasFoundDamage()) throw new CorruptIndexException("a block has a wrong checksum", path.toString());
        for (String name : names) {
            Stamp known = stamps.get(name);
            try {
                if (known != null && !known.equals(stamp(name)))
                    throw new CorruptIndexException("a file has changed", name);
            } catch (NoSuchFileException _) {
                // Otherwise Lucene has deleted it meanwhile.
                if (stamps.containsKey(name)) throw new CorruptIndexException("a file is missing", name);
            }
        }
    }

    @Override
    public IndexOutput createOutput(String name, IOContext context) throws IOException {
        return new FilterIndexOutput(name, name, in.createOutput(name, context)) {
            // The inherited methods write byte by byte.
            @Override
            public void writeShort(short value) throws IOException {
                out.writeShort(value);
            }

            @Override
            public void writeInt(int value) throws IOException {
                out.writeInt(value);
            }

            @Override
            public void writeLong(long value) throws IOException {
                out.writeLong(value);
            }

            @Override
            public void close() throws IOException {
                out.close();
                stamps.put(name, stamp(name));
            }
        };
    }

    @Override
    public IndexInput openInput(String name, IOContext context) throws IOException {
        if (context.equals(IOContext.READONCE) || !stamps.containsKey(name)) return in.openInput(name, context);
        searched.add(name);
        BlockChecksums blocks = verify(name);
        return new VerifiedInput(in.openInput(name, context), blocks);
    }

    @Override
    public void rename(String source, String target) throws IOException {
        Stamp known = stamps.remove(source);
        checksums.remove(source);
        checksums.remove(target);
        in.rename(source, target);
        if (known != null) stamps.put(target, known);
    }

    @Override
    public void deleteFile(String name) throws IOException {
        stamps.remove(name);
        searched.remove(name);
        checksums.remove(name);
        in.deleteFile(name);
    }

    private Stamp stamp(String name) throws IOException {
        BasicFileAttributes found = Files.readAttributes(path.resolve(name), BasicFileAttributes.class);
        return new Stamp(found.size(), found.lastModifiedTime());
    }
}
