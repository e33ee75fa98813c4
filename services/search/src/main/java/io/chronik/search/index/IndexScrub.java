package io.chronik.search.index;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.apache.lucene.codecs.CodecUtil;
import org.apache.lucene.store.ChecksumIndexInput;
import org.jspecify.annotations.Nullable;

/// Checks the attributes of an open index's files every second, and their checksums once a day, in steps
/// that do not hold up indexing. Not thread-safe.
final class IndexScrub implements Closeable {
    private static final long PASS_INTERVAL_MS = TimeUnit.DAYS.toMillis(1);
    private static final long STEP_INTERVAL_MS = 1_000;
    private static final long STEP_BYTES = 16 << 20;

    private final CheckedDirectory directory;
    private final Queue<String> due = new ArrayDeque<>();
    private @Nullable ChecksumIndexInput input;
    private long passMs;
    private long stepMs;

    /// @param nowMs when the index was opened, and so verified
    IndexScrub(CheckedDirectory directory, long nowMs) {
        this.directory = directory;
        passMs = nowMs;
        stepMs = nowMs;
    }

    /// @throws IOException if a file is damaged
    void advance(long nowMs) throws IOException {
        if (nowMs - stepMs < STEP_INTERVAL_MS) return;
        stepMs = nowMs;
        directory.requireAllUnchanged();
        if (due.isEmpty() && nowMs - passMs >= PASS_INTERVAL_MS) {
            passMs = nowMs;
            due.addAll(directory.searchedFiles());
        }
        try {
            if (input == null && !due.isEmpty()) input = directory.openChecksumInput(due.remove());
        } catch (NoSuchFileException _) {
            // It has been merged.
        }
        if (input == null) return;
        long footer = input.length() - CodecUtil.footerLength();
        input.seek(Math.min(footer, input.getFilePointer() + STEP_BYTES));
        if (input.getFilePointer() < footer) return;
        CodecUtil.checkFooter(input);
        close();
    }

    @Override
    public void close() throws IOException {
        if (input != null) input.close();
        input = null;
    }
}
