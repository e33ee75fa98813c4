package io.chronik.schemas.protobuf.payload;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.chronik.schemas.DataType;
import io.chronik.schemas.InvalidPayloadException;
import io.chronik.schemas.PayloadCodec;
import io.chronik.schemas.TypedReader;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Function;

/// The codecs for the messages of one file. Thread-safe.
public final class ProtobufCodecs {
    private final MessageLayouts layouts;

    public ProtobufCodecs(FileDescriptor file) {
        layouts = new MessageLayouts(file);
    }

    /// @param candidates the message, or the two that a payload's indexes can mean, the more likely one first
    public PayloadCodec forCandidates(List<Descriptor> candidates) {
        var first = new MessageCodec(layouts.of(candidates.getFirst()), layouts);
        if (candidates.size() == 1) return first;
        return new AmbiguousCodec(first, new MessageCodec(layouts.of(candidates.getLast()), layouts));
    }

    /// @param later gives a message's counterparts in the later versions of the file, oldest first
    public TypedReader typedReader(List<Descriptor> candidates, Function<Descriptor, List<Descriptor>> later) {
        List<MessageCodec> codecs = candidates.stream()
                .map(message -> new MessageCodec(
                        new MessageLayouts.Resolved(layouts).of(message, later.apply(message)), layouts))
                .toList();
        return new Typed(
                codecs,
                new DataType.Union(codecs.stream()
                        .map(codec -> ProtobufDataTypes.of(codec.layout()))
                        .toList()));
    }

    private record Typed(List<MessageCodec> codecs, DataType dataType) implements TypedReader {
        @Override
        public String toJson(ByteBuffer payload) throws InvalidPayloadException {
            MessageCodec codec = codecs.size() == 1
                    ? codecs.getFirst()
                    : new AmbiguousCodec(codecs.getFirst(), codecs.getLast()).choose(payload);
            return codec.print(payload, true);
        }
    }
}
