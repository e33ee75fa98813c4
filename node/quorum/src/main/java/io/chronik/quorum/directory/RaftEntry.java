package io.chronik.quorum.directory;

import io.chronik.metadata.Command;
import io.chronik.metadata.codec.CommandCodec;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.protocol.Readable;
import org.apache.kafka.common.protocol.Writable;
import org.apache.kafka.server.common.serialization.RecordSerde;
import org.jspecify.annotations.Nullable;

/// A command with its encoded bytes. It is encoded once, however often the library asks for its size. It is decoded
/// lazily, because at startup the library scans the log an extra time, only for its own control records.
public final class RaftEntry {
    private @Nullable Command command;
    private final byte[] bytes;

    private RaftEntry(@Nullable Command command, byte[] bytes) {
        this.command = command;
        this.bytes = bytes;
    }

    public static RaftEntry of(Command command) {
        return new RaftEntry(command, CommandCodec.encode(command));
    }

    public Command command() {
        Command known = command;
        if (known == null) command = known = CommandCodec.decode(bytes);
        return known;
    }

    public int sizeBytes() {
        return bytes.length;
    }

    /// Each record of the log is exactly the bytes of one command.
    public static final class Serde implements RecordSerde<RaftEntry> {
        @Override
        public int recordSize(RaftEntry entry, ObjectSerializationCache cache) {
            return entry.sizeBytes();
        }

        @Override
        public void write(RaftEntry entry, ObjectSerializationCache cache, Writable out) {
            out.writeByteArray(entry.bytes);
        }

        @Override
        public RaftEntry read(Readable in, int size) {
            return new RaftEntry(null, in.readArray(size));
        }
    }
}
