/// The protocol and client for managing cluster links, which the CLI and the console share (ADR 0078).
///
/// Start reading at [LinkClient].
@NullMarked
package io.chronik.admin.link;

import org.jspecify.annotations.NullMarked;
