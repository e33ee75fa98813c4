/// Makes a backup point a consistent cut (`docs/design/backup.md`). [io.chronik.tiers.backup.cut.Cuts]
/// decides when, `CutTaker` finds the offsets, and `CutPoint` decides what a point takes from them.
@NullMarked
package io.chronik.tiers.backup.cut;

import org.jspecify.annotations.NullMarked;
