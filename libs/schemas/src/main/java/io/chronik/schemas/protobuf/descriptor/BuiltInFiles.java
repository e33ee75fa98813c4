package io.chronik.schemas.protobuf.descriptor;

import com.google.protobuf.AnyProto;
import com.google.protobuf.ApiProto;
import com.google.protobuf.DescriptorProtos;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DurationProto;
import com.google.protobuf.EmptyProto;
import com.google.protobuf.FieldMaskProto;
import com.google.protobuf.JavaFeaturesProto;
import com.google.protobuf.SourceContextProto;
import com.google.protobuf.StructProto;
import com.google.protobuf.TimestampProto;
import com.google.protobuf.TypeProto;
import com.google.protobuf.WrappersProto;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;

/// The files that clients import without registering them as references.
final class BuiltInFiles {
    private static final Pattern SOURCE_NAME =
            Pattern.compile("(google/protobuf|google/type|confluent|confluent/types?)/[a-z_]+\\.proto");

    private BuiltInFiles() {}

    /// These files take precedence over a reference of the same name: options and the JSON mapping need exactly these
    /// types.
    static Optional<FileDescriptor> compiled(String name) {
        return Optional.ofNullable(
                switch (name) {
                    case "google/protobuf/any.proto" -> AnyProto.getDescriptor();
                    case "google/protobuf/api.proto" -> ApiProto.getDescriptor();
                    case "google/protobuf/descriptor.proto" -> DescriptorProtos.getDescriptor();
                    case "google/protobuf/duration.proto" -> DurationProto.getDescriptor();
                    case "google/protobuf/empty.proto" -> EmptyProto.getDescriptor();
                    case "google/protobuf/field_mask.proto" -> FieldMaskProto.getDescriptor();
                    case "google/protobuf/java_features.proto" -> JavaFeaturesProto.getDescriptor();
                    case "google/protobuf/source_context.proto" -> SourceContextProto.getDescriptor();
                    case "google/protobuf/struct.proto" -> StructProto.getDescriptor();
                    case "google/protobuf/timestamp.proto" -> TimestampProto.getDescriptor();
                    case "google/protobuf/type.proto" -> TypeProto.getDescriptor();
                    case "google/protobuf/wrappers.proto" -> WrappersProto.getDescriptor();
                    default -> null;
                });
    }

    /// The field definitions of the files that protobuf-java does not have. A reference of the same name takes
    /// precedence.
    static Optional<String> source(String name) {
        if (!SOURCE_NAME.matcher(name).matches()) return Optional.empty();
        try (InputStream in = BuiltInFiles.class.getResourceAsStream(name)) {
            return in == null ? Optional.empty() : Optional.of(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
