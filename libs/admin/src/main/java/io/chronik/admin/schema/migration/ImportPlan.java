package io.chronik.admin.schema.migration;

import java.util.List;

/// What has to change for a target registry to hold what a source registry holds. Pure. A plan never replaces a
/// schema, and never deletes one permanently.
///
/// @param changes in the order in which to apply them
/// @param conflicts the subjects whose versions stay; they only get the source's unknown ids, soft-deleted
/// @param notes differences that remain on purpose
/// @param unchanged the number of versions that the target already has
public record ImportPlan(List<ImportStep> changes, List<Conflict> conflicts, List<String> notes, int unchanged) {
    /// @param prune whether to soft-delete every version that the source lacks
    public static ImportPlan of(RegistrySnapshot source, RegistrySnapshot target, boolean prune) {
        return new ImportPlanner(source, target, prune).plan();
    }
}
