/// Cluster links and mirror topics as the metadata holds them (`docs/design/links.md`).
///
/// Start reading at [LinksImage]. [MirrorState] has the states of a mirror topic, and [MirrorRules] what clients may
/// not do to one.
@NullMarked
package io.chronik.metadata.link;

import org.jspecify.annotations.NullMarked;
