package io.chronik.schemas.protobuf;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import io.chronik.schemas.InvalidSchemaException;
import io.chronik.schemas.ParsedSchema;
import io.chronik.schemas.SchemaSource;
import io.chronik.schemas.SchemaSource.Dependency;
import io.chronik.schemas.SchemaType;
import io.chronik.schemas.Strictness;
import io.chronik.schemas.protobuf.descriptor.ProtoLoader;
import java.io.IOException;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Random;

/// Shorthands for the Protobuf tests.
final class Protos {
    static final String PROTO2 = "syntax = \"proto2\"; ";
    static final String PROTO3 = "syntax = \"proto3\"; ";

    private Protos() {}

    /// How many cases a test tries: `few`, multiplied by `-Dtest.scale` for a longer run by hand.
    static int cases(int few) {
        return few * Integer.getInteger("test.scale", 1);
    }

    static SchemaSource source(String text, Dependency... dependencies) {
        return new SchemaSource(SchemaType.PROTOBUF, text, List.of(dependencies));
    }

    static ParsedSchema parse(String text, Dependency... dependencies) throws InvalidSchemaException {
        return ProtobufSchemas.parse(source(text, dependencies), Strictness.STRICT);
    }

    static Descriptor firstMessage(String text) throws InvalidSchemaException {
        return ProtoLoader.load(source(text), Strictness.STRICT)
                .descriptor()
                .getMessageTypes()
                .getFirst();
    }

    static String serialized(ParsedSchema schema) {
        return schema.formatted("serialized").orElseThrow();
    }

    static FileDescriptorProto descriptor(ParsedSchema schema) throws IOException {
        return FileDescriptorProto.parseFrom(Base64.getDecoder().decode(serialized(schema)));
    }

    static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    /// A copy that is cut off, or has up to three bytes changed.
    static byte[] corrupt(byte[] bytes, Random random) {
        if (bytes.length == 0) return new byte[] {(byte) random.nextInt()};
        if (random.nextInt(8) == 0) return Arrays.copyOf(bytes, random.nextInt(bytes.length));
        byte[] copy = bytes.clone();
        for (int i = random.nextInt(3); i >= 0; i--) {
            int index = random.nextInt(copy.length);
            copy[index] = (byte) (random.nextBoolean() ? random.nextInt() : copy[index] ^ (1 << random.nextInt(8)));
        }
        return copy;
    }
}
