package io.chronik.postgres.dialect;

import io.chronik.postgres.types.ArrayText;
import io.chronik.sql.syntax.SqlNames;
import java.util.List;
import java.util.Optional;

/// PostgreSQL's steps into a JSON value.
final class JsonPaths {
    private JsonPaths() {}

    /// The steps of a path such as `'{a,0}'`.
    static List<Term> steps(Term path) {
        Term unknown = Term.operand("NULL::VARCHAR", Term.UNNAMED);
        Optional<String> text = path.required("a JSON path");
        if (text.isEmpty()) return List.of(unknown);
        return ArrayText.parse(text.get()).stream()
                .map(step -> step == null ? unknown : Term.string(step))
                .toList();
    }

    /// @param isPath whether a step of digits can also be the index of an array
    static String extract(Term json, List<Term> steps, boolean isPath, boolean givesText) {
        if (steps.isEmpty()) return "(" + json.text() + (givesText ? " ->> '$')" : " -> '$')");
        String text = json.text();
        for (int i = 0; i < steps.size(); i++)
            text = "(" + text + (givesText && i == steps.size() - 1 ? " ->> " : " -> ") + key(steps.get(i), isPath)
                    + ")";
        return text;
    }

    /// The engine takes a key such as `$a` or `*` for a path, so it becomes a JSON pointer. The engine's own paths,
    /// such as `$.a`, stay paths after `->`.
    private static String key(Term step, boolean isPath) {
        if (!step.isUntyped() || step.value().isEmpty()) return step.text();
        String key = step.value().get();
        if (isPath && key.matches("-\\d{1,9}")) return "(" + key + ")";
        if (!key.matches(isPath ? "(?s)[$/*].*|" : "(?s)(\\$[^.\\[]|\\*).*|") && !(isPath && key.matches("\\d+")))
            return step.text();
        return SqlNames.literal("/" + key.replace("~", "~0").replace("/", "~1"));
    }
}
