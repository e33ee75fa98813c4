package io.chronik.schemas.avro;

import io.chronik.schemas.InvalidSchemaException;
import io.chronik.schemas.ParsedSchema;
import io.chronik.schemas.SchemaSource;
import io.chronik.schemas.SchemaSource.Dependency;
import io.chronik.schemas.Strictness;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.avro.NameValidator;
import org.apache.avro.Schema;

/// Parses Avro schemas with their references.
public final class AvroSchemas {
    private static final int MAX_REASON_CHARS = 300;

    private AvroSchemas() {}

    /// A reference provides every named type that it defines, whatever the reference itself is called.
    public static ParsedSchema parse(SchemaSource source, Strictness strictness) throws InvalidSchemaException {
        NameScope scope = new NameScope();
        Schema.Parser parser = new Schema.Parser(scope).setValidateDefaults(false);
        NameBudget budget = new NameBudget();
        Set<String> texts = new HashSet<>();
        for (Dependency dependency : source.dependencies()) {
            // One schema can be referred to under two names, and Avro rejects a recursive type that it reads twice.
            if (!texts.add(dependency.text())) {
                continue;
            }
            try {
                SchemaDocument document = SchemaDocument.read(dependency.text(), budget);
                define(parser, document, Strictness.LENIENT);
                scope.declare(document);
            } catch (InvalidSchemaException e) {
                throw new InvalidSchemaException("in the reference " + dependency.name() + ": " + e.getMessage());
            }
        }
        List<Schema> referenced = new ArrayList<>(parser.getTypes().values());

        SchemaDocument document = SchemaDocument.read(source.text(), budget);
        define(newParser(strictness), document, strictness);
        scope.declare(document);
        Schema schema = resolve(parser, document);
        TypeGraph types = TypeGraph.of(schema);
        if (strictness == Strictness.STRICT) {
            checkDefaults(types, referenced);
        }
        return new AvroSchema(source, types.root(), referenced);
    }

    private static Schema.Parser newParser(Strictness strictness) {
        NameValidator names =
                strictness == Strictness.STRICT ? NameValidator.UTF_VALIDATOR : NameValidator.NO_VALIDATION;
        return new Schema.Parser(names).setValidateDefaults(false);
    }

    /// Adds the document's types to the parser. Names are resolved later.
    private static void define(Schema.Parser parser, SchemaDocument document, Strictness strictness)
            throws InvalidSchemaException {
        try {
            parser.parseInternal(document.text());
        } catch (RuntimeException e) {
            checkEachType(document, strictness);
            throw new InvalidSchemaException(reason(e));
        }
    }

    /// Avro's errors have no position. The innermost type that does not parse by itself is the place.
    private static void checkEachType(SchemaDocument document, Strictness strictness) throws InvalidSchemaException {
        for (SchemaDocument.Definition definition : document.definitionsInnermostFirst()) {
            try {
                newParser(strictness).parseInternal(definition.json().toString());
            } catch (RuntimeException e) {
                throw new InvalidSchemaException(definition.path() + ": " + reason(e));
            }
            // Otherwise it would be parsed again with each type around it.
            definition.hollowOut();
        }
    }

    private static Schema resolve(Schema.Parser parser, SchemaDocument document) throws InvalidSchemaException {
        try {
            return parser.parse(document.text());
        } catch (RuntimeException e) {
            throw new InvalidSchemaException(reason(e));
        }
    }

    private static void checkDefaults(TypeGraph types, List<Schema> referenced) throws InvalidSchemaException {
        Set<String> referencedNames = new HashSet<>();
        referenced.forEach(type -> referencedNames.add(type.getFullName()));
        JsonToAvro encoder = new JsonToAvro(0);
        for (AvroType record : types.records()) {
            if (referencedNames.contains(record.schema().getFullName())) {
                continue;
            }
            for (AvroType.Field field : record.fields()) {
                try {
                    encoder.checkDefault(field);
                } catch (AvroMismatch e) {
                    String path = record.schema().getName() + "." + field.name();
                    throw new InvalidSchemaException(path + ": the default is not valid: " + e.describe(""));
                }
            }
        }
    }

    /// Avro reports some malformed attributes with the exceptions of the JDK, and quotes whole schemas in others.
    private static String reason(RuntimeException e) {
        String message = e.getMessage();
        if (message == null || e instanceof NullPointerException) {
            return "an attribute has the wrong JSON type";
        }
        if (message.startsWith("No enum constant")) {
            return "the order of a field must be ascending, descending or ignore";
        }
        return message.length() > MAX_REASON_CHARS ? message.substring(0, MAX_REASON_CHARS) + "..." : message;
    }
}
