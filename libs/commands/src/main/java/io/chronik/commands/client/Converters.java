package io.chronik.commands.client;

import io.chronik.admin.group.PartitionsArgument;
import io.chronik.admin.group.ResetTarget;
import io.chronik.admin.link.ThrottleText;
import io.chronik.admin.transaction.TransactionStart;
import io.chronik.protocol.DurationText;
import io.chronik.protocol.StartPoint;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Function;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// picocli converters for option values.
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

    public static final class ToDuration extends Parsing<Duration> {
        public ToDuration() {
            super(text -> DurationText.parse(text)
                    .orElseThrow(() ->
                            new IllegalArgumentException("'" + text + "' is not a duration; use 90s, 5m, 1h or 7d")));
        }
    }

    public static final class ToSeconds extends Parsing<Integer> {
        public ToSeconds() {
            super(text -> {
                if (text.matches("[0-9]{1,9}")) return Integer.valueOf(text);
                throw new IllegalArgumentException("'" + text + "' is not a number of seconds from 0 to 999999999");
            });
        }
    }

    public static final class ToThrottle extends Parsing<Long> {
        public ToThrottle() {
            super(ThrottleText::parse);
        }
    }

    public static final class ToStartPoint extends Parsing<StartPoint> {
        public ToStartPoint() {
            super(text -> StartPoint.parse(text, Instant.now()));
        }
    }

    public static final class ToTimestampMs extends Parsing<Long> {
        public ToTimestampMs() {
            super(text -> StartPoint.timestampMs(text, Instant.now()));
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

    public static final class ToTransactionStart extends Parsing<TransactionStart> {
        public ToTransactionStart() {
            super(TransactionStart::parse);
        }
    }
}
