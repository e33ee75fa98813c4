package io.chronik.schemas.json.scan;

import io.chronik.schemas.SchemaLimits;
import io.chronik.schemas.json.graph.JsonTreeReader;
import io.chronik.schemas.json.graph.SchemaGraph;
import io.chronik.schemas.json.graph.UndecidableException;
import io.chronik.schemas.json.graph.ValueKind;
import io.chronik.schemas.json.graph.WorkBudget;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;

/// Accepts a payload only if the library would. That includes the limits: a scan spends at least the steps that the
/// library would spend. Thread-safe.
public final class ScanValidator {
    /// A larger object is left to the library, which finds a repeated name faster.
    private static final int MAX_PROPERTIES = 1024;

    private final ScanRule root;

    public ScanValidator(SchemaGraph graph) {
        this.root = new ScanRules(graph.patterns()).of(graph.root());
    }

    /// False if the payload is invalid, or if a scan cannot tell.
    public boolean accepts(ByteBuffer payload, WorkBudget budget) {
        PayloadScanner json = new PayloadScanner(payload);
        try {
            return new Scan(json, budget).value(root, 0) && json.isAtEnd();
        } catch (UndecidableException _) {
            return false;
        }
    }

    private static final class Scan {
        private static final int FAILED = -1;

        private final PayloadScanner json;
        private final WorkBudget budget;
        private int valueCount;
        private int depth;

        /// The hashes of the names in all open objects. A collision counts as a repeated name.
        private long[] names = new long[16];

        private int nameCount;

        Scan(PayloadScanner json, WorkBudget budget) {
            this.json = json;
            this.budget = budget;
        }

        /// `outerNesting` is how many keywords deep the library would be before this value.
        boolean value(ScanRule rule, int outerNesting) {
            ValueKind kind = json.value();
            if (kind == null || ++valueCount > JsonTreeReader.MAX_VALUES) return false;
            ScanPlan plan = rule.planFor(kind);
            int nesting = outerNesting + plan.nesting();
            if (!plan.mayAccept() || nesting > WorkBudget.MAX_DEPTH) return false;
            boolean isContainer = kind == ValueKind.OBJECT || kind == ValueKind.ARRAY;
            return isContainer ? container(plan, nesting) : scalar(plan, kind);
        }

        private boolean scalar(ScanPlan plan, ValueKind kind) {
            boolean isNumber = kind == ValueKind.INTEGER || kind == ValueKind.FRACTION;
            budget.spend(plan.steps(isNumber ? WorkBudget.stepsForDigits(json.maxDigits()) : json.tokenBytes() / 8));
            return plan.checks().isEmpty() || ScalarChecks.hold(plan.checks(), json.scalar(), budget);
        }

        /// Scans the members once for each shape.
        private boolean container(ScanPlan plan, int nesting) {
            if (++depth > SchemaLimits.MAX_DEPTH) return false;
            int first = json.position();
            int size = 0;
            for (int i = 0; i < plan.shapes().size(); i++) {
                budget.spend(json.position() - first);
                json.seek(first);
                MemberShape shape = plan.shapes().get(i);
                size = switch (shape) {
                    case MemberShape.OfObject object -> properties(object, nesting);
                    case MemberShape.OfArray array -> items(array, nesting);
                };
                if (size < shape.minSize() || size > shape.maxSize()) return false;
            }
            budget.spend(plan.steps(3L * size));
            depth--;
            return true;
        }

        private int items(MemberShape.OfArray shape, int nesting) {
            if (json.skip(']')) return 0;
            int count = 0;
            do {
                if (!value(shape.ruleAt(count++), nesting)) return FAILED;
            } while (json.skip(','));
            return json.skip(']') ? count : FAILED;
        }

        private int properties(MemberShape.OfObject shape, int nesting) {
            int missing = shape.properties().requiredCount();
            if (json.skip('}')) return missing == 0 ? 0 : FAILED;
            int firstName = nameCount;
            long seen = 0; // A bit for each name, which saves most searches.
            do {
                if (!json.name() || nameCount - firstName == MAX_PROPERTIES) return FAILED;
                long hash = json.nameHash();
                long bit = 1L << (hash >>> 58);
                if ((seen & bit) != 0 && hasName(hash, firstName)) return FAILED;
                seen |= bit;
                addName(hash);
                PropertyTable.Property property =
                        Objects.requireNonNullElse(shape.properties().find(hash, json), shape.additional());
                if (property.isRequired()) missing--;
                if (!json.skip(':') || !value(property.rule(), nesting)) return FAILED;
            } while (json.skip(','));
            int count = nameCount - firstName;
            nameCount = firstName;
            return missing == 0 && json.skip('}') ? count : FAILED;
        }

        private boolean hasName(long hash, int firstName) {
            for (int i = firstName; i < nameCount; i++) if (names[i] == hash) return true;
            return false;
        }

        private void addName(long hash) {
            if (nameCount == names.length) names = Arrays.copyOf(names, 2 * nameCount);
            names[nameCount++] = hash;
        }
    }
}
