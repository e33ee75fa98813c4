package io.chronik.schemas.avro;

import java.util.List;
import org.apache.avro.Schema;

/// Walks over a payload without building its values. Values that take no bytes are not visited, so the time depends
/// on the size of the payload and not on that of the schema.
final class AvroValidator {
    private AvroValidator() {}

    static void check(AvroType type, BinaryInput in, int depth) throws AvroMismatch {
        switch (type.kind()) {
            case NULL -> {}
            case BOOLEAN -> in.readBoolean();
            case INT -> in.readInt();
            case LONG -> in.readLong();
            case FLOAT -> in.skip(Float.BYTES);
            case DOUBLE -> in.skip(Double.BYTES);
            case STRING -> in.skipString();
            case BYTES -> in.skip(in.readLength());
            case FIXED -> in.skip(type.schema().getFixedSize());
            case ENUM -> in.readIndex(type.schema().getEnumSymbols().size(), "symbols");
            case UNION -> check(type.branches().get(in.readIndex(type.branches().size(), "branches")), in, depth);
            case RECORD -> checkFields(type.storedFields(), in, AvroMismatch.descend(depth));
            case ARRAY, MAP -> checkBlocks(type, in, AvroMismatch.descend(depth));
        }
    }

    @SuppressWarnings("ForEachIterable") // An iterator would be allocated for each record.
    private static void checkFields(List<AvroType.Field> fields, BinaryInput in, int depth) throws AvroMismatch {
        for (int i = 0; i < fields.size(); i++) {
            AvroType.Field field = fields.get(i);
            try {
                check(field.type(), in, depth);
            } catch (AvroMismatch e) {
                throw e.inField(field.name());
            }
        }
    }

    /// Arrays and maps are blocks of items, up to an empty one. A negative count is followed by the block's size.
    private static void checkBlocks(AvroType type, BinaryInput in, int depth) throws AvroMismatch {
        boolean itemsAreEmpty =
                type.kind() == Schema.Type.ARRAY && type.element().isEmpty();
        long index = 0;
        for (long header = in.readLong(); header != 0; header = in.readLong()) {
            int sizeBytes = header < 0 ? in.readLength() : 0;
            int start = in.position();
            long count = Math.abs(header);
            in.expectItems(count, itemsAreEmpty);
            for (long i = 0; i < count && !itemsAreEmpty; i++) {
                checkItem(type, index++, in, depth);
            }
            if (header < 0 && in.position() - start != sizeBytes) {
                throw new AvroMismatch("the size of a block is not that of its items");
            }
        }
    }

    private static void checkItem(AvroType collection, long index, BinaryInput in, int depth) throws AvroMismatch {
        try {
            if (collection.kind() == Schema.Type.MAP) {
                in.skipString();
            }
            check(collection.element(), in, depth);
        } catch (AvroMismatch e) {
            throw e.inItem(index);
        }
    }
}
