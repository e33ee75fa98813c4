/// Makes this cluster follow the source of each link, and completes promotions. It runs on the controller and keeps
/// nothing that the next controller would need (`docs/design/links.md`).
///
/// Start reading at [LinkSupervisor], then [SourceFollower] and [PromotionCompleter].
@NullMarked
package io.chronik.links.supervisor;

import org.jspecify.annotations.NullMarked;
