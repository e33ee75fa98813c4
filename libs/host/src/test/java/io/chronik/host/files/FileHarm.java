package io.chronik.host.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/// What a bad disk does to a file. The file keeps its inode, unless it is deleted.
public enum FileHarm {
    FLIP_A_BIT,
    CUT,
    ZERO_A_BLOCK,
    DELETE,
    PUT_BACK_OLDER;

    private static final int BLOCK_BYTES = 4_096;

    /// @param older what the file held earlier
    public void applyTo(Path path, byte[] older) throws IOException {
        byte[] bytes = Files.readAllBytes(path);
        int usedBytes = bytes.length;
        while (usedBytes > 0 && bytes[usedBytes - 1] == 0) usedBytes--;
        int middle = usedBytes / 2;
        int block = middle - middle % BLOCK_BYTES;
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.WRITE)) {
            switch (this) {
                case FLIP_A_BIT ->
                    file.write(
                            ByteBuffer.wrap(new byte[] {(byte) (bytes.length == 0 ? 1 : bytes[middle] ^ 1)}), middle);
                case CUT -> file.truncate(middle);
                case ZERO_A_BLOCK ->
                    file.write(ByteBuffer.allocate(Math.min(BLOCK_BYTES, bytes.length - block)), block);
                case DELETE -> Files.delete(path);
                case PUT_BACK_OLDER -> file.truncate(older.length).write(ByteBuffer.wrap(older), 0);
            }
        }
    }
}
