package io.chronik.postgres.dialect;

import io.chronik.postgres.syntax.SqlText;
import io.chronik.postgres.types.PgType;
import io.chronik.postgres.types.Scalar;
import io.chronik.postgres.wire.PgError;
import io.chronik.postgres.wire.SqlState;
import io.chronik.sql.syntax.SqlNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// PostgreSQL's functions that the engine lacks or computes differently. Most are templates in `functions.tsv`; those
/// here depend on the session or on the value of an argument.
final class Functions {
    private static final Map<String, String> TEMPLATES = Definitions.read(Functions.class, "functions.tsv");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\d|\\*)}");
    private static final String NO_TEXT = "CAST(NULL AS VARCHAR)";

    private final Environment environment;
    private final Casts casts;

    Functions(Environment environment, Casts casts) {
        this.environment = environment;
        this.casts = casts;
    }

    /// Empty if the engine's function of this name is right.
    Optional<Term> call(String name, List<Term> arguments) {
        if (name.matches("to_reg(class|type|namespace)") && arguments.size() == 1)
            return Optional.of(casts.object(arguments.getFirst(), name.substring(3), name, false));
        if (name.equals("current_setting") && !arguments.isEmpty()) {
            Optional<String> value = setting(arguments);
            return Optional.of(Term.operand(value.map(SqlNames::literal).orElse(NO_TEXT), name));
        }
        return Optional.ofNullable(arguments.isEmpty() ? ofSession(name) : computed(name, arguments))
                .or(() -> template(name, arguments))
                .map(text -> Term.operand(text, name));
    }

    /// @param suffix FILTER, OVER and the like
    Optional<Term> aggregate(String name, List<Term> arguments, String suffix) {
        String all = "(" + list(arguments) + ")" + suffix;
        return Optional.ofNullable(
                        switch (name) {
                            case "corr", "regr_slope", "regr_intercept" ->
                                "nullif(" + name + all + ", CAST('NaN' AS DOUBLE))";
                            // The engine would round the result to the scale of a decimal.
                            case "percentile_cont" ->
                                name + "(" + list(arguments) + ")"
                                        + suffix.replaceFirst("(?i)order\\s+by", "$0 CAST(0 AS DOUBLE) +");
                            case "every" -> "bool_and" + all;
                            case "json_agg", "jsonb_agg" -> "to_json(list" + all + ")";
                            default -> null;
                        })
                .map(text -> Term.operand(text, name));
    }

    static String expand(String name, Term... arguments) {
        return template(name, List.of(arguments)).orElseThrow();
    }

    private static Optional<String> template(String name, List<Term> arguments) {
        return Optional.ofNullable(TEMPLATES.getOrDefault(name + "/" + arguments.size(), TEMPLATES.get(name)))
                .map(template -> PLACEHOLDER
                        .matcher(template)
                        .replaceAll(match -> Matcher.quoteReplacement(
                                match.group(1).equals("*")
                                        ? list(arguments)
                                        : "("
                                                + arguments
                                                        .get(Integer.parseInt(match.group(1)) - 1)
                                                        .text() + ")")));
    }

    private static String list(List<Term> arguments) {
        return arguments.stream().map(Term::text).collect(Collectors.joining(", "));
    }

    private @Nullable String ofSession(String name) {
        return switch (name) {
            case "version" ->
                SqlNames.literal(
                        "PostgreSQL " + environment.setting("server_version").orElse(""));
            case "current_database", "current_catalog" -> SqlNames.literal(environment.database());
            case "current_user", "current_role", "session_user" -> SqlNames.literal(environment.user());
            case "current_schema" ->
                environment.schemas().stream()
                        .findFirst()
                        .map(SqlNames::literal)
                        .orElse(NO_TEXT);
            case "pg_backend_pid" -> String.valueOf(environment.processId());
            default -> null;
        };
    }

    private @Nullable String computed(String name, List<Term> arguments) {
        Term first = arguments.getFirst();
        List<Term> rest = arguments.subList(1, arguments.size());
        return switch (name) {
            case "current_schemas" -> schemas(first);
            case "format" ->
                first.required("the format of format()")
                        .map(format -> TextPatterns.format(format, rest))
                        .orElse(NO_TEXT);
            case "parse_ident" ->
                first.required("the argument of parse_ident")
                        .map(text -> strings(SqlText.of(text).names()))
                        .orElse("CAST(NULL AS VARCHAR[])");
            case "json_extract_path", "jsonb_extract_path" -> JsonPaths.extract(first, rest, true, false);
            case "json_extract_path_text", "jsonb_extract_path_text" -> JsonPaths.extract(first, rest, true, true);
            default -> rest.isEmpty() ? null : ofTwo(name, first, rest.getFirst(), arguments);
        };
    }

    private @Nullable String ofTwo(String name, Term first, Term second, List<Term> all) {
        return switch (name) {
            case "set_config" -> setConfig(first, second);
            case "format_type" -> formatType(first.text(), "(" + second.text() + ")");
            case "extract", "date_part" ->
                first.required("the field of " + name)
                        .map(field -> TimeFormats.field(field, second.text(), name.equals("extract")))
                        .orElse("CAST(NULL AS DOUBLE)");
            case "to_char" ->
                second.required("the format of to_char")
                        .map(format -> TimeFormats.toChar(first.text(), format))
                        .orElse(NO_TEXT);
            case "to_date", "to_timestamp" ->
                "CAST("
                        + second.required("the format of " + name)
                                .map(format -> TimeFormats.parse(first.text(), format))
                                .orElse("NULL")
                        + (name.equals("to_date") ? " AS DATE)" : " AS TIMESTAMPTZ)");
            case "regexp_match", "regexp_matches" -> TextPatterns.matches(name, all);
            case "substring" ->
                all.size() == 2
                                && (second.isUntyped() || second.text().endsWith(" AS VARCHAR)"))
                                && second.value().isPresent()
                        ? TextPatterns.matches("regexp_match", all) + "[1]"
                        : null;
            case "encode", "decode" -> {
                String format = second.required("the format of " + name).orElse("hex");
                yield template(name + " " + format, List.of(first))
                        .orElseThrow(
                                () -> new PgError(SqlState.FEATURE_NOT_SUPPORTED, name + " supports hex and base64"));
            }
            default -> null;
        };
    }

    private String schemas(Term withImplicit) {
        List<String> schemas = new ArrayList<>(environment.schemas());
        if (withImplicit.value().orElse("").startsWith("t") && !schemas.contains("pg_catalog"))
            schemas.addFirst("pg_catalog");
        return strings(schemas);
    }

    private static String strings(List<String> values) {
        return values.stream().map(SqlNames::literal).collect(Collectors.joining(", ", "CAST([", "] AS VARCHAR[])"));
    }

    private Optional<String> setting(List<Term> arguments) {
        Optional<String> name = arguments.getFirst().required("the name of a setting");
        Optional<String> value = name.flatMap(environment::setting);
        boolean mayBeMissing =
                arguments.size() > 1 && arguments.get(1).value().orElse("").startsWith("t");
        if (value.isEmpty() && name.isPresent() && !mayBeMissing)
            throw new PgError(
                    SqlState.UNDEFINED_OBJECT, "unknown setting " + name.get() + "; SHOW ALL lists the settings");
        return value;
    }

    /// Drivers call it to make sure of a value.
    private String setConfig(Term name, Term value) {
        Optional<String> current = setting(List.of(name));
        Optional<String> wanted = value.required("the value of a setting");
        if (wanted.isPresent() && !wanted.equals(current))
            throw new PgError(SqlState.FEATURE_NOT_SUPPORTED, "set_config cannot change a setting; use SET");
        return current.map(SqlNames::literal).orElse(NO_TEXT);
    }

    private static String formatType(String oid, String modifier) {
        StringBuilder cases = new StringBuilder("(CASE " + oid);
        for (PgType type : PgType.all()) {
            String name = type.scalar() != Scalar.NUMERIC
                    ? SqlNames.literal(type.sqlName())
                    : "'numeric' || if(M > 0, '(' || ((M - 4) >> 16) || ',' || ((M - 4) & 65535) || ')', '')"
                                    .replace("M", modifier)
                            + (type.isArray() ? " || '[]'" : "");
            cases.append(" WHEN ").append(type.oid()).append(" THEN ").append(name);
        }
        return cases + " END)";
    }
}
