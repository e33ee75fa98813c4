/// Copies a schema registry into another. A [io.chronik.admin.schema.migration.RegistrySnapshot] is read from a
/// registry or from an [io.chronik.admin.schema.migration.ExportFile]. [io.chronik.admin.schema.migration.ImportPlan]
/// compares two snapshots, and [io.chronik.admin.schema.migration.Importer] applies the plan.
@NullMarked
package io.chronik.admin.schema.migration;

import org.jspecify.annotations.NullMarked;
