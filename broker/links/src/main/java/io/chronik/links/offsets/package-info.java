/// Decides which group offsets a link copies, and when (`docs/design/links.md`). It uses no I/O, thread or clock.
///
/// [OffsetCuts] holds offsets back until the mirrors have what the groups wrote, and [OffsetPlan] turns the rest into
/// commits and deletions.
@NullMarked
package io.chronik.links.offsets;

import org.jspecify.annotations.NullMarked;
