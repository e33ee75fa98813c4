package io.chronik.schemas.protobuf.descriptor;

import java.util.List;

/// An option as it is written.
///
/// @param path the parts of the name; an extension keeps its parentheses
/// @param value in Protobuf's text format, with uniform whitespace
record RawOption(ProtoToken start, List<String> path, String value) {
    String name() {
        return String.join(".", path);
    }

    boolean isCustom() {
        return path.stream().anyMatch(part -> part.startsWith("("));
    }
}
