package io.chronik.protocol.extension;

/// The JSON of an [Extension]'s messages, for other channels and for small files.
public final class RecordCodec {
    private RecordCodec() {}

    public static <T> byte[] write(Class<T> type, T value) {
        return MessageWriter.write(type, value);
    }

    /// @throws MalformedMessage if `json` is not one value of `type`
    public static <T> T read(Class<T> type, byte[] json) {
        return MessageReader.read(type, json, MessageReader.UnknownFields.REJECT);
    }

    /// Like [#read], for a response, to which a newer release may have added fields.
    public static <T> T readResponse(Class<T> type, byte[] json) {
        return MessageReader.read(type, json, MessageReader.UnknownFields.SKIP);
    }
}
