package io.chronik.protocol.extension;

import io.chronik.protocol.extension.MessageReader.UnknownFields;
import java.io.ByteArrayOutputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.function.Function;

/// The bytes of an [Extension]'s requests, or of its responses.
public sealed interface Codec<T> {
    byte[] write(T message);

    /// @throws MalformedMessage if `bytes` are not a message
    T read(byte[] bytes);

    /// The names of the records and their components are the wire format. A later release may add components that are
    /// `Optional` or collections; any other change needs a new tag.
    ///
    /// @param type a record, or a sealed interface of records, of the types that [MessageWriter] lists
    record Json<T>(Class<T> type, boolean skipsUnknownFields) implements Codec<T> {
        @Override
        public byte[] write(T message) {
            return MessageWriter.write(type, message);
        }

        @Override
        public T read(byte[] bytes) {
            return MessageReader.read(type, bytes, skipsUnknownFields ? UnknownFields.SKIP : UnknownFields.REJECT);
        }
    }

    /// A codec for messages that carry batches, or that are too frequent for JSON.
    record Binary<T>(Writer<T> writer, Function<ByteBuffer, T> reader) implements Codec<T> {
        @Override
        public byte[] write(T message) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try {
                writer.write(message, new DataOutputStream(bytes));
            } catch (IOException impossible) {
                throw new UncheckedIOException(impossible);
            }
            return bytes.toByteArray();
        }

        @Override
        public T read(byte[] bytes) {
            try {
                return reader.apply(ByteBuffer.wrap(bytes));
            } catch (BufferUnderflowException e) {
                throw new MalformedMessage("the message is truncated");
            }
        }
    }

    @FunctionalInterface
    interface Writer<T> {
        void write(T message, DataOutput out) throws IOException;
    }
}
