package io.chronik.schemas.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import io.chronik.schemas.CompatibilityCheck;
import io.chronik.schemas.CompatibilityReport;
import io.chronik.schemas.InvalidPayloadException;
import io.chronik.schemas.ParsedSchema;
import io.chronik.schemas.PayloadCodec;
import io.chronik.schemas.SchemaType;
import io.chronik.schemas.TypedReader;
import io.chronik.schemas.protobuf.descriptor.ProtoFile;
import io.chronik.schemas.protobuf.payload.ProtobufCodecs;
import java.util.List;
import java.util.Optional;

final class ProtobufSchema implements ParsedSchema {
    private final ProtoFile file;
    private final String canonicalText;
    private final ProtobufCodecs codecs;

    ProtobufSchema(ProtoFile file) {
        this.file = file;
        this.canonicalText = file.canonicalText();
        this.codecs = new ProtobufCodecs(file.descriptor());
    }

    @Override
    public SchemaType type() {
        return SchemaType.PROTOBUF;
    }

    @Override
    public String canonicalText() {
        return canonicalText;
    }

    @Override
    public String normalizedText() {
        return file.normalizedText();
    }

    @Override
    public String prettyText() {
        return canonicalText();
    }

    @Override
    public Optional<String> formatted(String format) {
        return format.equalsIgnoreCase("serialized") ? Optional.of(file.serialized()) : Optional.empty();
    }

    @Override
    public CompatibilityReport checkCompatibility(ParsedSchema old, CompatibilityCheck check) {
        return ProtobufCompatibility.check(
                file.descriptor(), ((ProtobufSchema) old).file.descriptor(), check.direction());
    }

    @Override
    public PayloadCodec codec(List<Integer> messagePath) throws InvalidPayloadException {
        return codecs.forCandidates(candidates(messagePath));
    }

    private List<Descriptor> candidates(List<Integer> messagePath) throws InvalidPayloadException {
        List<Descriptor> candidates = MessagePaths.candidates(file.descriptor(), messagePath);
        if (candidates.isEmpty()) {
            throw new InvalidPayloadException(
                    "the schema has no message with the indexes " + (messagePath.isEmpty() ? List.of(0) : messagePath));
        }
        return candidates;
    }

    @Override
    public Optional<List<Integer>> messagePath(String messageName) {
        return MessagePaths.pathOf(file.descriptor(), messageName);
    }

    @Override
    public TypedReader typedReader(List<Integer> messagePath, List<ParsedSchema> later) throws InvalidPayloadException {
        return codecs.typedReader(
                candidates(messagePath),
                message -> later.stream()
                        .flatMap(version ->
                                MessagePaths.counterpart(((ProtobufSchema) version).file.descriptor(), message)
                                        .stream())
                        .toList());
    }

    @Override
    public Optional<String> recordName(List<Integer> messagePath) {
        return MessagePaths.candidates(file.descriptor(), messagePath).stream()
                .findFirst()
                .map(Descriptor::getFullName);
    }
}
