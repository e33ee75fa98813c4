package io.chronik.admin.carrier;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.base.Tags;
import io.chronik.protocol.extension.Codec;
import io.chronik.protocol.extension.Extension;
import io.chronik.schemas.protocol.RegistryRequest;
import io.chronik.schemas.protocol.RegistryResponse;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Encodes registry requests and responses as a tagged field of DescribeCluster. Other brokers ignore the field.
///
///     request:  method string | path strings | count int32, then each: name string, values strings | body string
///     response: status int32 | body string
///     string:   length int32 | UTF-8            strings: count int32 | string ...
///
/// The readers throw `BufferUnderflowException` for malformed bytes, and never allocate a claimed length.
public final class RegistryCodec {
    public static final Extension<RegistryRequest, RegistryResponse> EXTENSION = new Extension<>(
            Tags.REGISTRY,
            "the schema registry",
            new Codec.Binary<>(RegistryCodec::writeRequest, RegistryCodec::readRequest),
            new Codec.Binary<>(RegistryCodec::writeResponse, RegistryCodec::readResponse));

    /// Bounds the objects that a small request can make a node allocate.
    private static final int MAX_ELEMENTS = 4_096;

    private RegistryCodec() {}

    public static void writeRequest(RegistryRequest request, DataOutput out) throws IOException {
        writeString(out, request.method());
        writeStrings(out, request.path());
        out.writeInt(request.query().size());
        for (Map.Entry<String, List<String>> parameter : request.query().entrySet()) {
            writeString(out, parameter.getKey());
            writeStrings(out, parameter.getValue());
        }
        writeString(out, request.body());
    }

    public static RegistryRequest readRequest(ByteBuffer in) {
        String method = readString(in);
        List<String> path = readStrings(in, MAX_ELEMENTS);
        Map<String, List<String>> query = new TreeMap<>();
        int valuesLeft = MAX_ELEMENTS;
        for (int left = readCount(in, MAX_ELEMENTS); left > 0; left--) {
            String name = readString(in);
            List<String> values = readStrings(in, valuesLeft);
            valuesLeft -= values.size();
            query.put(name, values);
        }
        return new RegistryRequest(method, path, query, readString(in));
    }

    public static void writeResponse(RegistryResponse response, DataOutput out) throws IOException {
        out.writeInt(response.status());
        writeString(out, response.body());
    }

    public static RegistryResponse readResponse(ByteBuffer in) {
        return new RegistryResponse(in.getInt(), readString(in));
    }

    public static void writeString(DataOutput out, String text) throws IOException {
        writeBytes(out, text.getBytes(UTF_8));
    }

    public static String readString(ByteBuffer in) {
        return new String(readBytes(in), UTF_8);
    }

    public static void writeBytes(DataOutput out, byte[] bytes) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    public static byte[] readBytes(ByteBuffer in) {
        byte[] bytes = new byte[readCount(in, Integer.MAX_VALUE)];
        in.get(bytes);
        return bytes;
    }

    private static void writeStrings(DataOutput out, List<String> texts) throws IOException {
        out.writeInt(texts.size());
        for (String text : texts) {
            writeString(out, text);
        }
    }

    private static List<String> readStrings(ByteBuffer in, int maxCount) {
        List<String> texts = new ArrayList<>();
        for (int left = readCount(in, maxCount); left > 0; left--) {
            texts.add(readString(in));
        }
        return texts;
    }

    private static int readCount(ByteBuffer in, int maxCount) {
        int count = in.getInt();
        if (count < 0 || count > Math.min(maxCount, in.remaining())) {
            throw new BufferUnderflowException();
        }
        return count;
    }
}
