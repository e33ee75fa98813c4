package io.chronik.cli.client;

import io.chronik.admin.Span;
import io.chronik.admin.StartPoint;
import io.chronik.admin.group.PartitionsArgument;
import io.chronik.admin.group.ResetTarget;
import io.chronik.admin.transaction.Place;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Function;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Values of options, for picocli.
public final class Converters {
    private Converters() {}

    abstract static class Parsing<T> implements ITypeConverter<T> {
        private final Function<String, T> parse;

        Parsing(Function<String, T> parse) {
            this.parse = parse;
        }

        @Override
        public T convert(String value) {
            try {
                return parse.apply(value);
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(e.getMessage());
            }
        }
    }

    public static final class ToSpan extends Parsing<Duration> {
        public ToSpan() {
            super(text -> Span.parse(text)
                    .orElseThrow(() -> new IllegalArgumentException("'" + text + "': write 90s, 5m, 1h or 7d")));
        }
    }

    public static final class ToStartPoint extends Parsing<StartPoint> {
        public ToStartPoint() {
            super(text -> StartPoint.parse(text, Instant.now()));
        }
    }

    public static final class ToResetTarget extends Parsing<ResetTarget> {
        public ToResetTarget() {
            super(text -> ResetTarget.parse(text, Instant.now()));
        }
    }

    public static final class ToPartitionsArgument extends Parsing<PartitionsArgument> {
        public ToPartitionsArgument() {
            super(PartitionsArgument::parse);
        }
    }

    public static final class ToPlace extends Parsing<Place> {
        public ToPlace() {
            super(Place::parse);
        }
    }
}
