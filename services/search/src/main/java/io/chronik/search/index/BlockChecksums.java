package io.chronik.search.index;

import java.io.IOException;
import java.util.zip.CRC32C;
import org.apache.lucene.codecs.CodecUtil;
import org.apache.lucene.index.CorruptIndexException;
import org.apache.lucene.store.BufferedChecksumIndexInput;
import org.apache.lucene.store.ChecksumIndexInput;
import org.apache.lucene.store.IndexInput;

/// The checksums of one file's blocks. Lucene has one for a whole file, which is too much to verify for a search. A
/// block is verified when it is first read in a [Round]. Thread-safe: a race only verifies a block twice.
final class BlockChecksums {
    private static final int BLOCK_SHIFT = 14;
    private static final int BLOCK_BYTES = 1 << BLOCK_SHIFT;
    private static final ThreadLocal<byte[]> BUFFER = ThreadLocal.withInitial(() -> new byte[BLOCK_BYTES]);

    /// Shared by the files of an index.
    static final class Round {
        /// The field is not volatile, because every read needs it. A thread sees at least the round that it has begun
        /// itself.
        private int number = 1;

        private volatile boolean hasFoundDamage;

        synchronized void begin() {
            number++;
        }

        boolean hasFoundDamage() {
            return hasFoundDamage;
        }
    }

    private final Round round;
    private final int[] checksums;
    private final int[] verifiedIn;

    private BlockChecksums(Round round, int[] checksums) {
        this.round = round;
        this.checksums = checksums;
        this.verifiedIn = new int[checksums.length];
    }

    /// Reads all of `file`, and verifies it by Lucene's checksum.
    static BlockChecksums of(IndexInput file, Round round) throws IOException {
        long footer = file.length() - CodecUtil.footerLength();
        if (footer < 0) throw new CorruptIndexException("the file is truncated", file);
        int[] checksums = new int[Math.toIntExact(Math.ceilDiv(file.length(), BLOCK_BYTES))];
        ChecksumIndexInput whole = new BufferedChecksumIndexInput(file);
        byte[] buffer = BUFFER.get();
        int block = 0;
        for (; footer - whole.getFilePointer() >= BLOCK_BYTES; block++) {
            whole.readBytes(buffer, 0, BLOCK_BYTES);
            checksums[block] = checksum(buffer, BLOCK_BYTES);
        }
        whole.seek(footer);
        CodecUtil.checkFooter(whole);
        for (; block < checksums.length; block++) checksums[block] = read(file, block);
        return new BlockChecksums(round, checksums);
    }

    /// Call it before reading `length` bytes at `position` of `file`. Bytes beyond its end are ignored.
    void verify(IndexInput file, long position, long length) throws IOException {
        int first = (int) (position >>> BLOCK_SHIFT);
        int last = (int) ((position + length - 1) >>> BLOCK_SHIFT);
        if (first != last || first >= verifiedIn.length || verifiedIn[first] != round.number)
            verifyBlocks(file, first, Math.min(last, checksums.length - 1));
    }

    private void verifyBlocks(IndexInput file, int first, int last) throws IOException {
        int number = round.number;
        for (int block = first; block <= last; block++) {
            if (verifiedIn[block] == number) continue;
            if (read(file.clone(), block) != checksums[block]) {
                round.hasFoundDamage = true;
                throw new CorruptIndexException("block " + block + " has a wrong checksum", file);
            }
            verifiedIn[block] = number;
        }
    }

    private static int read(IndexInput file, int block) throws IOException {
        long position = (long) block << BLOCK_SHIFT;
        int length = (int) Math.min(BLOCK_BYTES, file.length() - position);
        byte[] buffer = BUFFER.get();
        file.seek(position);
        file.readBytes(buffer, 0, length);
        return checksum(buffer, length);
    }

    private static int checksum(byte[] bytes, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, length);
        return (int) crc.getValue();
    }
}
