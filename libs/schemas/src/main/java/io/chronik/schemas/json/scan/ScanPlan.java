package io.chronik.schemas.json.scan;

import java.util.List;

/// All that a subschema, with its references and branches, demands of one kind of value.
///
/// @param mayAccept false if no such value is valid, or only the library can tell
/// @param checks for a scalar
/// @param shapes for an object or an array, at least one
/// @param keywords at least the number of keywords that the library would visit for the value itself
/// @param fixedSteps at least the part of their steps that does not depend on the value
/// @param nesting at least how deep they would be nested
record ScanPlan(
        boolean mayAccept,
        List<ScalarChecks.Check> checks,
        List<MemberShape> shapes,
        int keywords,
        long fixedSteps,
        int nesting) {
    static final ScanPlan NONE = new ScanPlan(false, List.of(), List.of(), 0, 0, 0);

    long steps(long stepsPerKeyword) {
        return fixedSteps + keywords * stepsPerKeyword;
    }
}
