package io.chronik.admin.record;

import io.chronik.admin.schema.RecordPart;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A parsed [Filter], or a part of one.
sealed interface Condition {
    boolean holdsFor(RecordView record);

    /// This condition and all conditions nested in it.
    default Stream<Condition> flatten() {
        return Stream.of(this);
    }

    /// Where in a record a term looks.
    enum Part {
        KEY,
        VALUE,
        ANY;

        @Nullable
        ByteRange of(RecordView record) {
            return this == KEY ? record.key() : record.value();
        }

        @Nullable
        ByteRange typedOf(RecordView record) {
            return this == KEY ? record.typedKey() : record.typedValue();
        }
    }

    record And(List<Condition> operands) implements Condition {
        @Override
        public boolean holdsFor(RecordView record) {
            for (Condition operand : operands) if (!operand.holdsFor(record)) return false;
            return true;
        }

        @Override
        public Stream<Condition> flatten() {
            return Stream.concat(Stream.of(this), operands.stream().flatMap(Condition::flatten));
        }
    }

    record Or(List<Condition> operands) implements Condition {
        @Override
        public boolean holdsFor(RecordView record) {
            for (Condition operand : operands) if (operand.holdsFor(record)) return true;
            return false;
        }

        @Override
        public Stream<Condition> flatten() {
            return Stream.concat(Stream.of(this), operands.stream().flatMap(Condition::flatten));
        }
    }

    record Text(Part part, TextFinder needle) implements Condition {
        @Override
        public boolean holdsFor(RecordView record) {
            if (part != Part.ANY) return isIn(part.of(record)) || isIn(part.typedOf(record));
            return isIn(record.value())
                    || isIn(record.key())
                    || isIn(record.typedValue())
                    || isIn(record.typedKey())
                    || record.anyHeader((_, value) -> isIn(value));
        }

        private boolean isIn(@Nullable ByteRange run) {
            return JsonEscapes.eitherForm(run, needle::isIn);
        }
    }

    /// Without a `needle` the header only has to exist.
    record HeaderText(String name, @Nullable TextFinder needle) implements Condition {
        @Override
        public boolean holdsFor(RecordView record) {
            return record.anyHeader((header, value) -> (needle == null || JsonEscapes.eitherForm(value, needle::isIn))
                    && header.text().equalsIgnoreCase(name));
        }
    }

    record Field(Part part, JsonField field) implements Condition {
        @Override
        public boolean holdsFor(RecordView record) {
            return field.holdsIn(textOf(record)) || holdsByPresentName(record);
        }

        /// The filter may have a name that the field had before the record's own schema.
        private boolean holdsByPresentName(RecordView record) {
            ByteRange typed = part.typedOf(record);
            if (typed == null) return false;
            String path = field.path();
            String present = record.presentPaths().apply(part == Part.KEY ? RecordPart.KEY : RecordPart.VALUE, path);
            return !present.equals(path) && field.at(present).holdsIn(typed);
        }

        /// The typed form decides. The name that a renamed field has in the record's own schema works too.
        @Nullable
        ByteRange textOf(RecordView record) {
            ByteRange typed = part.typedOf(record);
            return typed != null && field.isIn(typed) ? typed : part.of(record);
        }
    }

    record Regex(BoundedRegex expression) implements Condition {
        @Override
        public boolean holdsFor(RecordView record) {
            return JsonEscapes.eitherForm(record.key(), expression::isIn)
                    || JsonEscapes.eitherForm(record.value(), expression::isIn)
                    || JsonEscapes.eitherForm(record.typedValue(), expression::isIn);
        }
    }
}
