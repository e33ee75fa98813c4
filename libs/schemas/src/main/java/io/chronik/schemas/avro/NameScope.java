package io.chronik.schemas.avro;

import io.chronik.schemas.InvalidSchemaException;
import java.util.HashSet;
import java.util.Set;
import org.apache.avro.NameValidator;
import org.apache.avro.ParseContext;
import org.apache.avro.Schema;
import org.apache.avro.util.SchemaResolver;
import org.apache.avro.util.Schemas;

/// The named types of a schema and its references, for Avro's parser.
final class NameScope extends ParseContext {
    /// Avro resolves each name that is used before its definition is complete with a nested call.
    private static final int MAX_EARLY_NAMES = 200;

    private final Set<String> definedNames = new HashSet<>();
    private final Set<String> earlyNames = new HashSet<>();

    NameScope() {
        super(NameValidator.NO_VALIDATION);
    }

    /// Adds the names that a document defines, and checks that it uses no others than those and the earlier ones.
    void declare(SchemaDocument document) throws InvalidSchemaException {
        for (SchemaDocument.Use use : document.usesOfIncompleteTypes()) {
            if (use.isIn(definedNames)) {
                continue;
            }
            if (!use.isIn(document.definedNames())) {
                throw new InvalidSchemaException(use.path() + ": the type \"" + use.name()
                        + "\" is not defined. Use one of Avro's types, define " + use.fullName()
                        + " in this schema, or add a reference to the subject that defines it");
            }
            if (earlyNames.add(use.fullName()) && earlyNames.size() > MAX_EARLY_NAMES) {
                throw new InvalidSchemaException(use.path() + ": more than " + MAX_EARLY_NAMES
                        + " types are recursive or are used before their definition");
            }
        }
        definedNames.addAll(document.definedNames());
    }

    /// Starts from `schema` alone. Avro starts anew from every named type, which takes quadratic time.
    @Override
    public Schema resolve(Schema schema) {
        SchemaResolver.ResolvingVisitor visitor = new SchemaResolver.ResolvingVisitor(this::getNamedSchema);
        Schemas.visit(schema, visitor);
        return visitor.getResolved(schema);
    }
}
