package io.chronik.quorum.raft;

import io.chronik.log.LogThreads;
import io.chronik.log.disk.FileDisk;
import java.nio.file.Path;
import org.apache.kafka.raft.RaftLog;
import org.junit.jupiter.api.io.TempDir;

class ChronikRaftLogOnFilesTest extends RaftLogContract {
    @TempDir
    Path parent;

    @Override
    RaftLog open() {
        return ChronikRaftLog.open(
                new FileDisk(),
                parent.resolve("__cluster_metadata-0"),
                SEGMENT_BYTES,
                RETENTION_BYTES,
                LogThreads.ofPlatform());
    }
}
