package io.chronik.sql.copies.node;

import io.chronik.log.space.SpaceLimits;
import io.chronik.log.space.SpaceUser;
import io.chronik.sql.copies.disk.TopicFiles;
import io.chronik.sql.process.OwnFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Gives up Parquet copies when the disk is short. It goes by the directory, so the files of an earlier run count
/// before their topic is opened, and those of a deleted topic until they are gone. Thread-safe.
final class CopySpace implements SpaceUser {
    private static final Logger LOG = LoggerFactory.getLogger(CopySpace.class);

    private final Path sqlDirectory;
    private final CopyCache cache;

    CopySpace(Path sqlDirectory, CopyCache cache) {
        this.sqlDirectory = sqlDirectory;
        this.cache = cache;
    }

    @Override
    public long sizeBytes() {
        return OwnFiles.sizeBytes(OwnFiles.below(TopicFiles.root(sqlDirectory)));
    }

    @Override
    public long yieldableBytes(SpaceLimits limits) {
        return OwnFiles.sizeBytes(copies().filter(OwnFiles::isUnshared));
    }

    @Override
    public long minFreeBytes(SpaceLimits limits) {
        return limits.lowBytes();
    }

    @Override
    public void free(long bytes) {
        Set<Path> open = cache.topicIds().stream()
                .map(id -> TopicFiles.directory(sqlDirectory, id).normalize())
                .collect(Collectors.toSet());
        List<Path> others = copies().filter(
                        file -> !open.contains(file.resolve("../..").normalize()))
                .sorted()
                .toList();
        try {
            cache.free(bytes - OwnFiles.delete(others, bytes));
        } catch (IOException e) {
            LOG.atWarn().addKeyValue("reason", e).log("cannot delete a Parquet copy");
        }
    }

    private Stream<Path> copies() {
        return OwnFiles.below(TopicFiles.root(sqlDirectory))
                .filter(file -> file.toString().endsWith(".parquet"));
    }
}
