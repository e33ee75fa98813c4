package io.chronik.schemas.protobuf.payload;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.chronik.schemas.PayloadCodec;
import java.util.List;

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
}
