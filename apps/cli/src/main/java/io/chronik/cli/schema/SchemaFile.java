package io.chronik.cli.schema;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.host.text.TextFile;
import io.chronik.host.text.TextInput;
import io.chronik.protocol.Failure;
import io.chronik.protocol.JsonObject;
import io.chronik.schemas.SchemaLimits;
import io.chronik.schemas.SchemaType;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;

/// Reads a schema from a file, and infers its type.
public final class SchemaFile {
    private static final Set<String> AVRO_TYPES =
            Set.of("record", "error", "enum", "fixed", "map", "int", "long", "float", "double", "bytes");

    private SchemaFile() {}

    /// The text with line feeds, whatever the file's encoding and line ends. `-` is standard input.
    public static String read(Path file) {
        try {
            String text = file.toString().equals("-") ? standardInput() : TextFile.read(file);
            return text.replace("\r\n", "\n").replace('\r', '\n');
        } catch (IOException e) {
            throw new Failure("cannot read " + e.getMessage(), e);
        }
    }

    private static String standardInput() throws IOException {
        byte[] bytes = TextInput.utf8(System.in).readNBytes(SchemaLimits.MAX_TOTAL_BYTES + 1);
        if (bytes.length > SchemaLimits.MAX_TOTAL_BYTES)
            throw new IOException("standard input: it is larger than " + SchemaLimits.MAX_TOTAL_BYTES + " bytes");
        try {
            return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException e) {
            throw new IOException("standard input: it is not in UTF-8", e);
        }
    }

    /// The extension decides, unless it is one that several formats use, such as `.json`.
    public static SchemaType typeOf(String fileName, String text) {
        String name = fileName.toLowerCase(Locale.ROOT);
        if (name.endsWith(".avsc") || name.endsWith(".avro")) return SchemaType.AVRO;
        if (name.endsWith(".proto")) return SchemaType.PROTOBUF;
        if (name.endsWith(".schema.json") || name.endsWith(".jsonschema")) return SchemaType.JSON;
        String content = text.strip();
        if (content.startsWith("{")) return isAvro(content) ? SchemaType.AVRO : SchemaType.JSON;
        if (content.startsWith("[") || content.startsWith("\"")) return SchemaType.AVRO;
        return content.equals("true") || content.equals("false") ? SchemaType.JSON : SchemaType.PROTOBUF;
    }

    /// `{"type":"string"}` is valid in both formats, and Avro is the registry's default.
    private static boolean isAvro(String text) {
        JsonObject json;
        try {
            json = JsonObject.parse(text);
        } catch (Failure malformed) {
            // Either parser will name the place.
            return text.contains("\"fields\"");
        }
        if (json.has("$schema")) return false;
        String type = json.find("type").orElse("");
        if (AVRO_TYPES.contains(type) || json.has("fields") || json.has("logicalType")) return true;
        if (type.equals("array"))
            return json.find("items")
                    .filter(items -> !items.matches("true|false"))
                    .filter(items -> !items.startsWith("{") || isAvro(items))
                    .isPresent();
        return json.fields().size() == 1 && type.matches("string|boolean|null");
    }
}
