package io.chronik.postgres.dialect;

import io.chronik.postgres.types.ArrayText;
import io.chronik.postgres.types.PgType;
import io.chronik.postgres.types.Scalar;
import io.chronik.postgres.wire.PgError;
import io.chronik.postgres.wire.SqlState;
import io.chronik.sql.syntax.SqlNames;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;

/// Casts to PostgreSQL's types.
final class Casts {
    private static final Pattern NUMBER = Pattern.compile("[+-]?\\d{1,19}(\\.\\d{1,19})?");
    private static final Pattern YEAR_LAST = Pattern.compile("\\s*\\d{1,2}[-/. ]\\d{1,2}[-/. ]\\d");
    private static final Set<String> OBJECT_TYPES = Set.of("regclass", "regtype", "regnamespace");

    private final Environment environment;

    Casts(Environment environment) {
        this.environment = environment;
    }

    Term cast(Term value, TypeName type) {
        boolean isNamedByType = value.text().startsWith("CAST(")
                && (PgType.ofName(value.name()).isPresent() || OBJECT_TYPES.contains(value.name()));
        String name = !isNamedByType
                        && !value.name().equals(Term.UNNAMED)
                        && !value.name().equals("case")
                ? value.name()
                : type.pgType().map(known -> known.withArray(false).name()).orElse(type.name());
        if (OBJECT_TYPES.contains(type.name()) && !type.isArray()) return object(value, type.name(), name, true);
        if (type.name().equals("regproc"))
            return Term.operand("replace(CAST(" + value.text() + " AS VARCHAR), 'pg_catalog.', '')", name);
        if (type.pgType().isEmpty()) {
            String target = type.name().startsWith("reg") ? "VARCHAR" + (type.isArray() ? "[]" : "") : type.text();
            return Term.operand("CAST(" + value.text() + " AS " + target + ")", name);
        }
        PgType target = type.pgType().get();
        boolean isText = target.category() == 'S';
        String source = value.object()
                .map(object -> isText ? object.name() : object.oid())
                .orElse(value.text());
        Optional<String> literal = value.isUntyped() ? value.value() : Optional.empty();
        if (literal.isPresent()) source = literal(literal.get(), target).orElse(source);
        String text = "CAST(" + source + " AS " + engineType(type, target, value.value()) + ")";
        String length = type.modifiers().isEmpty() && type.name().matches("char|character") ? "1" : type.modifiers();
        if (isText && !length.isEmpty()) return Term.operand("left(" + text + ", " + length + ")", name);
        boolean keepsValue =
                value.constant().isPresent() && (isText || value.value().isEmpty() || !value.isUntyped());
        boolean isSame = keepsValue
                && type.modifiers().isEmpty()
                && (isText || !value.value().orElse("").contains("."));
        Optional<Term.Constant> constant =
                isSame ? Optional.of(new Term.Constant(value.value(), false)) : Optional.empty();
        return new Term(text, name, true, constant, Optional.empty());
    }

    /// Empty if the engine reads the literal as PostgreSQL does.
    private static Optional<String> literal(String value, PgType target) {
        if (target.name().matches("_?int\\d") && value.contains("."))
            throw new PgError(
                    SqlState.INVALID_TEXT, "a text with a fraction is no " + target.sqlName() + "; cast it to numeric");
        if (target.category() == 'D' && YEAR_LAST.matcher(value).lookingAt())
            throw new PgError(SqlState.INVALID_TEXT, "a date must start with a year of four digits, as in 2024-03-05");
        if (target.isArray() && !value.startsWith("[")) return Optional.of(SqlNames.literal(ArrayText.toEngine(value)));
        if (target.isArray()) return Optional.empty();
        if (target.scalar() == Scalar.BYTEA && value.matches("\\\\x\\p{XDigit}*+"))
            return Optional.of("unhex('" + value.substring(2) + "')");
        return Optional.empty();
    }

    private static String engineType(TypeName type, PgType target, Optional<String> value) {
        String brackets = target.isArray() ? "[]" : "";
        return switch (target.scalar()) {
            case TEXT, NAME, BPCHAR, VARCHAR -> type.text().endsWith("[][]") ? "VARCHAR[][]" : "VARCHAR" + brackets;
            case JSONB -> "JSON" + brackets;
            case OID -> "UINTEGER" + brackets;
            case FLOAT8 -> "DOUBLE" + brackets;
            case NUMERIC -> type.modifiers().isEmpty() ? decimal(value) + brackets : type.text();
            default -> type.text();
        };
    }

    /// The engine has no decimal of any scale, and its default is three digits.
    private static String decimal(Optional<String> value) {
        if (value.isEmpty() || !NUMBER.matcher(value.get()).matches()) return "DECIMAL(38,10)";
        return "DECIMAL(38," + new BigDecimal(value.get()).scale() + ")";
    }

    /// A constant becomes its OID. Any other value becomes its name, since queries compute these to show them.
    ///
    /// @param mustExist false to get NULL for an unknown name
    Term object(Term value, String kind, String name, boolean mustExist) {
        String source = value.object().map(Term.CatalogObject::oid).orElse(value.text());
        if (value.constant().isPresent()) {
            OptionalInt oid =
                    value.value().map(text -> environment.oidOf(kind, text)).orElse(OptionalInt.empty());
            if (mustExist && oid.isEmpty() && value.value().isPresent())
                throw kind.equals("regclass")
                        ? new PgError(
                                SqlState.UNDEFINED_TABLE,
                                "there is no topic " + value.value().get())
                        : new PgError(
                                SqlState.UNDEFINED_OBJECT,
                                "there is no " + kind.substring(3) + " "
                                        + value.value().get());
            source = "CAST(" + (oid.isPresent() ? String.valueOf(oid.getAsInt()) : "NULL") + " AS UINTEGER)";
        }
        String lookup = " FROM pg_catalog.pg_" + kind + " WHERE _spelling = CAST(" + source + " AS VARCHAR))";
        var object = new Term.CatalogObject(
                value.constant().isPresent() ? source : "(SELECT min(_oid)" + lookup, "(SELECT min(_name)" + lookup);
        return new Term(
                value.constant().isPresent() ? object.oid() : object.name(),
                name,
                true,
                Optional.empty(),
                Optional.of(object));
    }
}
