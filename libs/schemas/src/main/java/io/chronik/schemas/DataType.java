package io.chronik.schemas;

import java.util.List;

/// The type of the JSON that a [TypedReader] writes, in terms that all formats share. Every value can be null.
public sealed interface DataType {
    /// Deeper values are described as [Scalar#ANY], and so are recursive ones.
    int MAX_DEPTH = 12;

    /// Types that are used many times can expand exponentially. Beyond this many fields, structs are [Scalar#ANY].
    int MAX_FIELDS = 10_000;

    enum Scalar implements DataType {
        /// Nothing is known, or the value is always null.
        UNKNOWN,
        /// Any JSON.
        ANY,
        BOOLEAN,
        LONG,
        /// An exact number of any size and scale.
        NUMBER,
        /// A number, or the string `NaN`, `Infinity` or `-Infinity`.
        DOUBLE,
        STRING,
        /// Strings, numbers and booleans that have no other type in common, each as its text.
        MIXED,
        /// A string with one character for each byte.
        LATIN1_BYTES,
        BASE64_BYTES,
        DATE,
        TIME,
        /// ISO 8601 without an offset.
        LOCAL_TIMESTAMP,
        TIMESTAMP,
        /// Like [#TIME], with digits beyond microseconds. The same goes for the two that follow.
        NANO_TIME,
        NANO_LOCAL_TIMESTAMP,
        NANO_TIMESTAMP
    }

    record Decimal(int precision, int scale) implements DataType {}

    record ListOf(DataType element) implements DataType {}

    /// An object whose keys are data.
    record MapOf(DataType value) implements DataType {}

    record Struct(List<Member> members) implements DataType {}

    /// A value of any of these types.
    record Union(List<DataType> branches) implements DataType {}

    record Member(String name, DataType type) {}
}
