package io.chronik.log.read;

import io.chronik.log.file.Tail;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A slice of a segment that has a [Tail]. If the tail drops the bytes before they are copied, they are read from
/// the file.
final class TailSlice implements LogSlice {
    private final FileSlice range;
    private final Tail tail;
    private final boolean inMemory;
    private Tail.@Nullable Loan loan;

    TailSlice(FileSlice range, Tail tail) {
        this.range = range;
        this.tail = tail;
        this.inMemory = tail.serves(range.filePosition());
    }

    @Override
    public int sizeBytes() {
        return range.sizeBytes();
    }

    @Override
    public long baseOffset() {
        return range.baseOffset();
    }

    @Override
    public long endOffset() {
        return range.endOffset();
    }

    @Override
    public long filePosition() {
        return range.filePosition();
    }

    private long endPosition() {
        return filePosition() + sizeBytes();
    }

    @Override
    public boolean isInMemory() {
        return inMemory;
    }

    @Override
    public Optional<FileChannel> channel() {
        return inMemory || !tail.isWrittenTo(endPosition()) ? Optional.empty() : range.channel();
    }

    @Override
    public List<ByteBuffer> lend() {
        loan = tail.lend(filePosition(), endPosition());
        return loan == null ? List.of() : loan.views();
    }

    @Override
    public void copyTo(int from, ByteBuffer target) throws IOException {
        range.copyTo(from, target);
    }

    @Override
    public ByteBuffer copy() throws IOException {
        return range.copy();
    }

    @Override
    public LogSlice part(int from, int sizeBytes, long baseOffset) {
        return new TailSlice(range.part(from, sizeBytes, baseOffset), tail);
    }

    @Override
    public LogSlice reopened() throws IOException {
        return range.reopened();
    }

    @Override
    public void verifyAgain() throws IOException {
        range.verifyAgain();
    }

    @Override
    public void close() {
        if (loan != null) loan.onReturned().run();
        range.close();
    }
}
