package io.chronik.tiers.format;

import io.chronik.log.batch.BatchHeader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// The end of a segment object. It divides the batches into blocks, which are the unit of reading and checking.
///
///     count int32 | (sizeBytes int32 | endOffset int64 | maxTimestamp int64 | crc int32)*
///     | count int32 | (producerId int64 | firstOffset int64 | markerOffset int64)*
///
/// @param aborts the transactions whose abort marker is in this segment, in the order of their markers
public record BlockIndex(List<Block> blocks, List<Abort> aborts) {
    /// A block is no larger, unless it has only one batch.
    public static final int BLOCK_BYTES = 1 << 20;

    private static final int ENTRY_BYTES = 24;

    /// The polynomial of CRC-32C. Bit 31 is the coefficient of x^0.
    private static final int POLYNOMIAL = 0x82F63B78;

    /// Whole batches at `position` in the object, which cover the offsets [baseOffset, endOffset).
    public record Block(int position, int sizeBytes, long baseOffset, long endOffset, long maxTimestamp, int crc32c) {
        /// Whether the remaining bytes of `batches` are this block. Does not change the buffer's position.
        public boolean matches(ByteBuffer batches) {
            return batches.remaining() == sizeBytes
                    && BatchHeader.checksum(batches, batches.position(), batches.limit()) == crc32c;
        }
    }

    public record Abort(long producerId, long firstOffset, long markerOffset) {}

    public BlockIndex {
        blocks = List.copyOf(blocks);
        aborts = List.copyOf(aborts);
    }

    /// The index of the first block that ends above `offset`, or the number of blocks if there is none.
    public int blockAt(long offset) {
        return Manifest.firstAbove(blocks, Block::endOffset, offset);
    }

    /// The checksum of the whole object, which follows from those of its blocks.
    public int objectCrc32c() {
        int crc = 0;
        for (Block block : blocks) crc = shifted(crc, block.sizeBytes) ^ block.crc32c;
        byte[] encoded = encode();
        return shifted(crc, encoded.length) ^ BatchHeader.checksum(ByteBuffer.wrap(encoded), 0, encoded.length);
    }

    /// What the checksum of some bytes contributes when `sizeBytes` follow: crc * x^(8 * sizeBytes).
    private static int shifted(int crc, int sizeBytes) {
        int result = crc;
        int power = Integer.MIN_VALUE >>> Byte.SIZE;
        for (int left = sizeBytes; left > 0; left >>= 1, power = product(power, power)) {
            if ((left & 1) != 0) result = product(result, power);
        }
        return result;
    }

    private static int product(int one, int other) {
        int sum = 0;
        for (int bits = one, term = other; bits != 0; bits <<= 1, term = (term >>> 1) ^ ((term & 1) * POLYNOMIAL)) {
            if (bits < 0) sum ^= term;
        }
        return sum;
    }

    public byte[] encode() {
        ByteBuffer out = ObjectEnvelope.INDEX.begin(2 * Integer.BYTES + (blocks.size() + aborts.size()) * ENTRY_BYTES);
        out.putInt(blocks.size());
        for (Block block : blocks) {
            out.putInt(block.sizeBytes)
                    .putLong(block.endOffset)
                    .putLong(block.maxTimestamp)
                    .putInt(block.crc32c);
        }
        out.putInt(aborts.size());
        for (Abort abort : aborts)
            out.putLong(abort.producerId).putLong(abort.firstOffset).putLong(abort.markerOffset);
        return ObjectEnvelope.end(out);
    }

    /// Decodes the last `indexBytes` of `segment`, and checks that they describe it.
    public static BlockIndex decode(byte[] bytes, RemoteSegment segment) {
        return ObjectEnvelope.INDEX.decode(
                bytes, segment.address(), in -> new BlockIndex(blocks(in, segment), aborts(in, segment)));
    }

    private static List<Block> blocks(ByteBuffer in, RemoteSegment segment) {
        List<Block> blocks = new ArrayList<>();
        int position = 0;
        long offset = segment.baseOffset();
        for (int left = ObjectEnvelope.count(in, ENTRY_BYTES); left > 0; left--) {
            Block block = new Block(position, in.getInt(), offset, in.getLong(), in.getLong(), in.getInt());
            ObjectEnvelope.require(
                    block.sizeBytes >= BatchHeader.SIZE
                            && block.sizeBytes <= segment.dataBytes() - position
                            && block.endOffset > offset,
                    "a block has an impossible size or offset");
            blocks.add(block);
            position += block.sizeBytes;
            offset = block.endOffset;
        }
        ObjectEnvelope.require(
                position == segment.dataBytes() && offset == segment.endOffset(), "it does not match the manifest");
        return blocks;
    }

    private static List<Abort> aborts(ByteBuffer in, RemoteSegment segment) {
        List<Abort> aborts = new ArrayList<>();
        for (int left = ObjectEnvelope.count(in, ENTRY_BYTES); left > 0; left--) {
            Abort abort = new Abort(in.getLong(), in.getLong(), in.getLong());
            ObjectEnvelope.require(
                    abort.firstOffset >= segment.abortedFrom() && abort.markerOffset < segment.endOffset(),
                    "an aborted transaction has impossible offsets");
            aborts.add(abort);
        }
        return aborts;
    }
}
