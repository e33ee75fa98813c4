package io.chronik.metadata.config;

import java.util.Arrays;
import java.util.List;

/// Parses values of type LIST: comma-separated elements, with surrounding whitespace ignored. An empty string is an
/// empty list.
public final class ListValue {
    private ListValue() {}

    public static List<String> elements(String value) {
        if (value.isBlank()) return List.of();
        return Arrays.stream(value.split(",", -1)).map(String::strip).toList();
    }
}
