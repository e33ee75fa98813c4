package io.chronik.schemas.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import java.util.List;
import java.util.Random;

/// Generates messages with protobuf-java, which is the tests' independent encoder.
///
/// @param tame only values that all types of one encoding can hold: the number 1, and text as bytes
record RandomMessages(Random random, boolean tame) {
    private static final int MAX_DEPTH = 3;
    private static final List<String> STRINGS = List.of("", "a", "plain text, longer than a word", "é€😀\"\\\n\0");
    private static final List<Double> DOUBLES = List.of(-0.0, 0.1, 1e30, Double.NaN, Double.NEGATIVE_INFINITY);

    DynamicMessage next(Descriptor type) {
        return message(type, 0);
    }

    private DynamicMessage message(Descriptor type, int depth) {
        var message = DynamicMessage.newBuilder(type);
        for (FieldDescriptor field : type.getFields()) {
            boolean mandatory = field.isRequired() || type.getOptions().getMapEntry();
            if (!mandatory && (depth >= MAX_DEPTH || random.nextInt(3) == 0)) continue;
            if (field.isRepeated()) {
                int count = field.isMapField() ? 1 : 1 + random.nextInt(2);
                for (int i = 0; i < count; i++) message.addRepeatedField(field, value(field, depth));
            } else {
                message.setField(field, value(field, depth));
            }
        }
        return message.build();
    }

    private Object value(FieldDescriptor field, int depth) {
        long number = tame ? 1 : random.nextLong() >> random.nextInt(64);
        return switch (field.getJavaType()) {
            case INT -> (int) number;
            case LONG -> number;
            case FLOAT -> pick(DOUBLES).floatValue();
            case DOUBLE -> pick(DOUBLES);
            case BOOLEAN -> number > 0;
            case STRING -> tame ? "text" : pick(STRINGS);
            case BYTE_STRING ->
                tame ? ByteString.copyFromUtf8("text") : ByteString.copyFrom(new byte[] {-1, (byte) number});
            case ENUM ->
                tame
                        ? field.getEnumType().findValueByNumber(1)
                        : pick(field.getEnumType().getValues());
            case MESSAGE -> message(field.getMessageType(), depth + 1);
        };
    }

    private <T> T pick(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }
}
