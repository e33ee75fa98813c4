package io.chronik.schemas.protobuf.payload;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.chronik.schemas.DataType;
import io.chronik.schemas.FormChange;
import io.chronik.schemas.InvalidPayloadException;
import io.chronik.schemas.PayloadCodec;
import io.chronik.schemas.TypedReader;
import io.chronik.schemas.change.Conversion;
import io.chronik.schemas.change.ConvertingChange;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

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
            return choose(payload).print(payload, true);
        }

        /// The typed form does not say which of two messages it is, and is taken for the first.
        @Override
        public boolean showsAll(ByteBuffer payload) {
            return choose(payload).equals(codecs.getFirst()) && PayloadLosses.showsAll(codecs.getFirst(), payload);
        }

        @Override
        public FormChange changeSince(TypedReader former) {
            ProtobufConversions conversions = new ProtobufConversions();
            List<Conversion> messages = IntStream.range(0, codecs.size())
                    .mapToObj(i -> conversions.of(
                            ((Typed) former).codecs.get(i).layout(),
                            codecs.get(i).layout()))
                    .toList();
            return ConvertingChange.of(new Conversion.Union(messages), former.dataType());
        }

        private MessageCodec choose(ByteBuffer payload) {
            return codecs.size() == 1
                    ? codecs.getFirst()
                    : new AmbiguousCodec(codecs.getFirst(), codecs.getLast()).choose(payload);
        }
    }
}
