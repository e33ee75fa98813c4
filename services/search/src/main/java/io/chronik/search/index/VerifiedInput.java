package io.chronik.search.index;

import java.io.IOException;
import java.util.Optional;
import org.apache.lucene.store.IOContext;
import org.apache.lucene.store.IndexInput;
import org.apache.lucene.store.RandomAccessInput;

/// A mapped file, or a slice of one, that returns no byte before its block is verified. Each thread uses its own clone.
final class VerifiedInput extends IndexInput implements RandomAccessInput {
    private static final int MAX_VINT_BYTES = 5;
    private static final int MAX_VLONG_BYTES = 9;

    private final IndexInput file;
    private final BlockChecksums blocks;
    private final IndexInput in;
    private final RandomAccessInput random;
    /// The start of `in` within `file`.
    private final long start;

    /// Closing it closes `file`.
    VerifiedInput(IndexInput file, BlockChecksums blocks) {
        this(file.toString(), file, blocks, file, 0);
    }

    private VerifiedInput(String description, IndexInput file, BlockChecksums blocks, IndexInput in, long start) {
        super(description);
        this.file = file;
        this.blocks = blocks;
        this.in = in;
        this.random = (RandomAccessInput) in;
        this.start = start;
    }

    private void verify(long position, long length) throws IOException {
        if (length > 0) blocks.verify(file, start + position, length);
    }

    @Override
    public byte readByte() throws IOException {
        verify(in.getFilePointer(), Byte.BYTES);
        return in.readByte();
    }

    @Override
    public short readShort() throws IOException {
        verify(in.getFilePointer(), Short.BYTES);
        return in.readShort();
    }

    @Override
    public int readInt() throws IOException {
        verify(in.getFilePointer(), Integer.BYTES);
        return in.readInt();
    }

    @Override
    public long readLong() throws IOException {
        verify(in.getFilePointer(), Long.BYTES);
        return in.readLong();
    }

    @Override
    public int readVInt() throws IOException {
        verify(in.getFilePointer(), MAX_VINT_BYTES);
        return in.readVInt();
    }

    @Override
    public long readVLong() throws IOException {
        verify(in.getFilePointer(), MAX_VLONG_BYTES);
        return in.readVLong();
    }

    @Override
    public void readBytes(byte[] target, int offset, int count) throws IOException {
        verify(in.getFilePointer(), count);
        in.readBytes(target, offset, count);
    }

    @Override
    public void readInts(int[] target, int offset, int count) throws IOException {
        verify(in.getFilePointer(), (long) count * Integer.BYTES);
        in.readInts(target, offset, count);
    }

    @Override
    public void readLongs(long[] target, int offset, int count) throws IOException {
        verify(in.getFilePointer(), (long) count * Long.BYTES);
        in.readLongs(target, offset, count);
    }

    @Override
    public void readFloats(float[] target, int offset, int count) throws IOException {
        verify(in.getFilePointer(), (long) count * Float.BYTES);
        in.readFloats(target, offset, count);
    }

    @Override
    public byte readByte(long position) throws IOException {
        verify(position, Byte.BYTES);
        return random.readByte(position);
    }

    @Override
    public short readShort(long position) throws IOException {
        verify(position, Short.BYTES);
        return random.readShort(position);
    }

    @Override
    public int readInt(long position) throws IOException {
        verify(position, Integer.BYTES);
        return random.readInt(position);
    }

    @Override
    public long readLong(long position) throws IOException {
        verify(position, Long.BYTES);
        return random.readLong(position);
    }

    @Override
    public void readBytes(long position, byte[] target, int offset, int count) throws IOException {
        verify(position, count);
        random.readBytes(position, target, offset, count);
    }

    @Override
    public long getFilePointer() {
        return in.getFilePointer();
    }

    @Override
    public void seek(long position) throws IOException {
        in.seek(position);
    }

    @Override
    public long length() {
        return in.length();
    }

    @Override
    public void prefetch(long position, long length) throws IOException {
        in.prefetch(position, length);
    }

    @Override
    public void updateIOContext(IOContext context) throws IOException {
        in.updateIOContext(context);
    }

    @Override
    public boolean isEfficientFor(IOContext context) {
        return in.isEfficientFor(context);
    }

    @Override
    public Optional<Boolean> isLoaded() {
        return in.isLoaded();
    }

    @Override
    public VerifiedInput clone() {
        return new VerifiedInput(toString(), file, blocks, in.clone(), start);
    }

    @Override
    public VerifiedInput slice(String description, long offset, long length) throws IOException {
        return new VerifiedInput(toString(), file, blocks, in.slice(description, offset, length), start + offset);
    }

    @Override
    public VerifiedInput slice(String description, long offset, long length, IOContext context) throws IOException {
        return new VerifiedInput(
                toString(), file, blocks, in.slice(description, offset, length, context), start + offset);
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
