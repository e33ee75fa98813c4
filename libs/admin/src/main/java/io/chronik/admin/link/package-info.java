/// The protocol and client for managing cluster links, which the CLI and the console share
/// (`docs/design/links.md`).
///
/// Start reading at [LinkClient].
@NullMarked
package io.chronik.admin.link;

import org.jspecify.annotations.NullMarked;
