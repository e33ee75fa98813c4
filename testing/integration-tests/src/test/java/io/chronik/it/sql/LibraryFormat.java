package io.chronik.it.sql;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import io.chronik.it.sql.RandomHistory.Field;
import io.chronik.it.sql.RandomHistory.Kind;
import io.chronik.protocol.Json;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.jspecify.annotations.Nullable;

/// Writes and reads the records of a [RandomHistory] with the format's own library.
enum LibraryFormat {
    AVRO {
        @Override
        String schema(List<List<Field>> events) {
            return avro(events).toString();
        }

        @Override
        byte[] write(List<List<Field>> events, int event, Function<Field, @Nullable Object> values) throws IOException {
            Schema union = avro(events);
            GenericRecord record = new GenericData.Record(union.getTypes().get(event));
            for (Field field : events.get(event)) {
                Schema type = record.getSchema().getField(field.name()).schema();
                Object value = values.apply(field);
                if (field.kind() == Kind.ENUM) value = new GenericData.EnumSymbol(type, value);
                if (field.kind() == Kind.NESTED) {
                    GenericRecord nested = new GenericData.Record(type);
                    nested.put(0, value);
                    value = nested;
                }
                record.put(field.name(), value);
            }
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            new GenericDatumWriter<>(union).write(record, EncoderFactory.get().directBinaryEncoder(bytes, null));
            return bytes.toByteArray();
        }

        @Override
        Map<String, Object> read(List<List<Field>> written, List<List<Field>> latest, int event, byte[] payload)
                throws IOException {
            return plain(new GenericDatumReader<GenericRecord>(avro(written), avro(latest))
                    .read(null, DecoderFactory.get().binaryDecoder(payload, null)));
        }
    },
    PROTOBUF {
        @Override
        String schema(List<List<Field>> events) {
            return Base64.getEncoder().encodeToString(proto(events).toProto().toByteArray());
        }

        @Override
        byte[] write(List<List<Field>> events, int event, Function<Field, @Nullable Object> values) {
            Descriptor type = proto(events).getMessageTypes().get(event);
            DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
            for (Field field : events.get(event)) {
                FieldDescriptor target = type.findFieldByNumber(field.number());
                Object value = values.apply(field);
                if (field.kind() == Kind.ENUM) value = target.getEnumType().findValueByName(String.valueOf(value));
                if (field.kind() == Kind.NESTED)
                    value = DynamicMessage.newBuilder(target.getMessageType())
                            .setField(target.getMessageType().findFieldByNumber(1), value)
                            .build();
                if (value != null) message.setField(target, value);
            }
            return message.build().toByteArray();
        }

        @Override
        Map<String, Object> read(List<List<Field>> written, List<List<Field>> latest, int event, byte[] payload)
                throws IOException {
            return plain(
                    DynamicMessage.parseFrom(proto(latest).getMessageTypes().get(event), payload));
        }
    },
    JSON {
        @Override
        String schema(List<List<Field>> events) {
            Map<String, Object> properties = new TreeMap<>();
            for (List<Field> fields : events) {
                for (Field field : fields) properties.put(field.name(), Map.of("type", jsonTypes(field.kind())));
            }
            return Json.line(Map.of("type", "object", "properties", properties));
        }
    },
    /// JSON without a schema.
    PLAIN {
        @Override
        String schema(List<List<Field>> events) {
            return "";
        }
    };

    static final ObjectMapper MAPPER = new ObjectMapper();

    abstract String schema(List<List<Field>> events);

    byte[] write(List<List<Field>> events, int event, Function<Field, @Nullable Object> values) throws IOException {
        Map<String, @Nullable Object> object = new LinkedHashMap<>();
        for (Field field : events.get(event)) {
            Object value = values.apply(field);
            object.put(
                    field.name(), field.kind() == Kind.NESTED ? Collections.singletonMap(field.name(), value) : value);
        }
        return MAPPER.writeValueAsString(object).getBytes(UTF_8);
    }

    /// The values that a program with the latest schema gets.
    @SuppressWarnings("unchecked")
    Map<String, Object> read(List<List<Field>> written, List<List<Field>> latest, int event, byte[] payload)
            throws IOException {
        return MAPPER.readValue(payload, Map.class);
    }

    private static List<String> jsonTypes(Kind kind) {
        return switch (kind) {
            case INT, LONG -> List.of("integer");
            case OPTIONAL_LONG -> List.of("integer", "null");
            case DOUBLE -> List.of("number");
            case BOOLEAN -> List.of("boolean");
            case STRING, ENUM -> List.of("string");
            case LONGS -> List.of("array");
            case NESTED -> List.of("object");
        };
    }

    private static Schema avro(List<List<Field>> events) {
        List<Object> records = IntStream.range(0, events.size())
                .<Object>mapToObj(event -> avroRecord(
                        RandomHistory.EVENTS.get(event),
                        events.get(event).stream().map(LibraryFormat::avroField).toList()))
                .toList();
        return new Schema.Parser().parse(MAPPER.valueToTree(records).toString());
    }

    private static Map<String, Object> avroRecord(String name, List<Map<String, @Nullable Object>> fields) {
        return Map.of("type", "record", "name", name, "fields", fields);
    }

    private static Map<String, @Nullable Object> avroField(Field field) {
        Map<String, @Nullable Object> json = new HashMap<>();
        json.put("name", field.name());
        json.put("aliases", field.names().subList(0, field.names().size() - 1));
        json.put(
                "type",
                switch (field.kind()) {
                    case INT, LONG, DOUBLE, BOOLEAN, STRING ->
                        field.kind().name().toLowerCase(Locale.ROOT);
                    case ENUM -> Map.of("type", "enum", "name", "E" + field.number(), "symbols", RandomHistory.SYMBOLS);
                    case OPTIONAL_LONG -> List.of("null", "long");
                    case LONGS -> Map.of("type", "array", "items", "long");
                    case NESTED ->
                        avroRecord("N" + field.number(), List.of(avroField(new Field(1, field.names(), Kind.LONG))));
                });
        json.put(
                "default",
                switch (field.kind()) {
                    case INT, LONG -> 7;
                    case DOUBLE -> 0.5;
                    case BOOLEAN -> true;
                    case STRING -> "none";
                    case ENUM -> RandomHistory.SYMBOLS.getLast();
                    case OPTIONAL_LONG -> null;
                    case LONGS -> List.of(7);
                    case NESTED -> Map.of(field.name(), 8);
                });
        return json;
    }

    private static Map<String, Object> plain(GenericRecord record) {
        Map<String, Object> values = new HashMap<>();
        for (Schema.Field field : record.getSchema().getFields()) {
            switch (record.get(field.pos())) {
                case null -> {}
                case GenericRecord nested -> values.put(field.name(), plain(nested));
                case CharSequence text -> values.put(field.name(), text.toString());
                case GenericData.EnumSymbol symbol -> values.put(field.name(), symbol.toString());
                case Object other -> values.put(field.name(), other);
            }
        }
        return values;
    }

    private static Descriptors.FileDescriptor proto(List<List<Field>> events) {
        FileDescriptorProto.Builder file =
                FileDescriptorProto.newBuilder().setName("default").setSyntax("proto3");
        var symbols = file.addEnumTypeBuilder().setName("Symbol");
        RandomHistory.SYMBOLS.forEach(
                name -> symbols.addValueBuilder().setName(name).setNumber(RandomHistory.SYMBOLS.indexOf(name)));
        for (int event = 0; event < events.size(); event++) {
            DescriptorProto.Builder message = file.addMessageTypeBuilder().setName(RandomHistory.EVENTS.get(event));
            events.get(event).forEach(field -> addProtoField(message, field));
        }
        try {
            return Descriptors.FileDescriptor.buildFrom(file.build(), new Descriptors.FileDescriptor[0]);
        } catch (Descriptors.DescriptorValidationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void addProtoField(DescriptorProto.Builder message, Field field) {
        var added = message.addFieldBuilder()
                .setName(field.name())
                .setNumber(field.number())
                .setLabel(FieldDescriptorProto.Label.LABEL_OPTIONAL)
                .setType(
                        switch (field.kind()) {
                            case INT -> FieldDescriptorProto.Type.TYPE_INT32;
                            case LONG, OPTIONAL_LONG, LONGS -> FieldDescriptorProto.Type.TYPE_INT64;
                            case DOUBLE -> FieldDescriptorProto.Type.TYPE_DOUBLE;
                            case BOOLEAN -> FieldDescriptorProto.Type.TYPE_BOOL;
                            case STRING -> FieldDescriptorProto.Type.TYPE_STRING;
                            case ENUM -> FieldDescriptorProto.Type.TYPE_ENUM;
                            case NESTED -> FieldDescriptorProto.Type.TYPE_MESSAGE;
                        });
        if (field.kind() == Kind.ENUM) added.setTypeName(".Symbol");
        if (field.kind() == Kind.LONGS) added.setLabel(FieldDescriptorProto.Label.LABEL_REPEATED);
        if (field.kind() == Kind.OPTIONAL_LONG) {
            added.setProto3Optional(true).setOneofIndex(message.getOneofDeclCount());
            message.addOneofDeclBuilder().setName("_" + field.name());
        }
        if (field.kind() == Kind.NESTED) {
            added.setTypeName("." + message.getName() + ".N" + field.number());
            addProtoField(
                    message.addNestedTypeBuilder().setName("N" + field.number()),
                    new Field(1, field.names(), Kind.LONG));
        }
    }

    private static Map<String, Object> plain(DynamicMessage message) {
        Map<String, Object> values = new HashMap<>();
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            if (field.hasPresence() && !message.hasField(field)) continue;
            values.put(
                    field.getName(),
                    switch (message.getField(field)) {
                        case DynamicMessage nested -> plain(nested);
                        case Descriptors.EnumValueDescriptor symbol -> symbol.getName();
                        case Object other -> other;
                    });
        }
        return values;
    }
}
