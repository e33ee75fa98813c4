package io.chronik.schemas.json.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.schemas.CompatibilityCheck;
import io.chronik.schemas.CompatibilityReport;
import io.chronik.schemas.json.graph.JsonText;
import io.chronik.schemas.json.graph.Pointer;
import io.chronik.schemas.json.graph.SchemaGraph;
import io.chronik.schemas.json.graph.Subschema;
import io.chronik.schemas.json.graph.UndecidableException;
import io.chronik.schemas.json.graph.ValueKind;
import io.chronik.schemas.json.graph.WorkBudget;
import io.chronik.schemas.json.validation.GraphValidator;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Decides whether a reader schema accepts every value of a writer schema.
///
/// It looks for a proof, keyword by keyword, and reports a problem where it finds none. It may therefore reject a
/// harmless rewrite. It accepts some changes without proof, each with a warning: a newly required property with a
/// default, `oneOf` branches that may overlap, and, if lenient, an open object that gains a property or is closed.
public final class SchemaComparison {
    private record Question(Subschema reader, ValueSet written) {}

    private final WorkBudget budget = WorkBudget.forComparing();
    private final Equivalence equivalence = new Equivalence(budget);
    private final GraphValidator validator;
    private final boolean lenient;

    /// A question that is still open has an empty answer here, which ends the recursion of recursive schemas.
    private final Map<Question, JsonFindings> answers = new HashMap<>();
    /// The questions that were answered with yes, in order. They may rely on an open question.
    private final List<Question> accepted = new ArrayList<>();

    private SchemaComparison(GraphValidator validator, boolean lenient) {
        this.validator = validator;
        this.lenient = lenient;
    }

    public static CompatibilityReport compare(SchemaGraph reader, SchemaGraph writer, CompatibilityCheck check) {
        var comparison = new SchemaComparison(GraphValidator.forAnySubschema(reader, writer), check.lenient());
        var findings = new JsonFindings();
        try {
            findings.addAll(comparison.check(reader.root(), comparison.valuesOf(writer.root()), Pointer.ROOT));
        } catch (UndecidableException undecidable) {
            String fix = "Simplify the schema, or set the subject's compatibility level to NONE for this version";
            findings.problem(
                    Pointer.ROOT, "the comparison cannot be finished, because " + undecidable.getMessage(), fix, fix);
        }
        return findings.report(check.direction());
    }

    /// The caller must not change the result.
    JsonFindings check(Subschema reader, ValueSet written, Pointer at) {
        budget.spend(20);
        if (reader.acceptsAnything() || written.isEmpty()) return new JsonFindings();
        budget.spend(200 + 50L * written.parts().size());
        var question = new Question(reader, written);
        JsonFindings known = answers.putIfAbsent(question, new JsonFindings());
        if (known != null) return known;
        int acceptedBefore = accepted.size();
        // A level of the comparison takes twice the stack of a keyword in a validation.
        budget.enter();
        budget.enter();
        JsonFindings findings = answer(reader, written, at);
        budget.leave();
        budget.leave();
        answers.put(question, findings);
        if (findings.isCompatible()) {
            accepted.add(question);
        } else {
            while (accepted.size() > acceptedBefore) answers.remove(accepted.removeLast());
        }
        return findings;
    }

    ValueSet valuesOf(Subschema schema) {
        return ValueSet.of(List.of(schema), budget);
    }

    WorkBudget budget() {
        return budget;
    }

    Equivalence equivalence() {
        return equivalence;
    }

    GraphValidator validator() {
        return validator;
    }

    boolean isLenient() {
        return lenient;
    }

    boolean contains(ValueSet values, JsonNode value) {
        return values.parts().stream().allMatch(part -> validator.accepts(part, value, budget));
    }

    private JsonFindings answer(Subschema reader, ValueSet written, Pointer at) {
        for (Subschema part : written.parts()) {
            if (equivalence.same(reader, part)) return new JsonFindings();
        }
        Optional<List<JsonNode>> candidates = written.candidates(budget);
        if (candidates.isPresent()) return checkEachValue(reader, written, candidates.get(), at);
        JsonFindings whole = checkKeywords(reader, written, at);
        Optional<ValueSet.Union> union = written.undecidedUnion();
        if (whole.isProven() || union.isEmpty()) return whole;
        var findings = new JsonFindings();
        for (Subschema branch : union.get().branches()) {
            findings.addAll(check(reader, written.choosing(union.get(), branch, budget), at));
        }
        return findings;
    }

    private JsonFindings checkEachValue(Subschema reader, ValueSet written, List<JsonNode> candidates, Pointer at) {
        var findings = new JsonFindings();
        List<String> lost = candidates.stream()
                .filter(value -> !validator.accepts(reader, value, budget) && contains(written, value))
                .map(JsonText::sorted)
                .toList();
        if (lost.isEmpty()) return findings;
        String values = JsonText.excerpt(String.join(", ", lost));
        findings.problem(
                at,
                "the enum or const of {writer} allows " + values + ", which {reader} rejects",
                "Keep allowing " + values,
                "Remove " + values + " from the new schema");
        return findings;
    }

    private JsonFindings checkKeywords(Subschema reader, ValueSet written, Pointer at) {
        var findings = new JsonFindings();
        ScalarRules.checkType(reader, written, at, findings);
        if (!findings.isCompatible()) return findings;
        ScalarRules.check(reader, written, at, findings);
        if (written.kinds().contains(ValueKind.OBJECT)) new ObjectRules(this, reader, written, at, findings).check();
        if (written.kinds().contains(ValueKind.ARRAY)) new ArrayRules(this, reader, written, at, findings).check();
        new CombinationRules(this, reader, written, at, findings).check();
        return findings;
    }
}
