package io.chronik.schemas.json.scan;

import io.chronik.schemas.json.graph.Subschema;
import io.chronik.schemas.json.graph.ValueKind;
import org.jspecify.annotations.Nullable;

/// The plans of one subschema, each made when the first value of its kind arrives. Threads may race to make a plan,
/// which is harmless because plans are immutable.
final class ScanRule {
    private final Subschema schema;
    private final ScanRules rules;
    private final @Nullable ScanPlan[] plans = new ScanPlan[ValueKind.values().length];

    ScanRule(Subschema schema, ScanRules rules) {
        this.schema = schema;
        this.rules = rules;
    }

    @SuppressWarnings("EnumOrdinal") // An EnumMap is not safe for racing threads.
    ScanPlan planFor(ValueKind kind) {
        ScanPlan plan = plans[kind.ordinal()];
        if (plan == null) {
            plan = ScanPlanner.plan(schema, kind, rules);
            plans[kind.ordinal()] = plan;
        }
        return plan;
    }
}
