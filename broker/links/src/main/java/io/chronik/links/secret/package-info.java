/// Keeps a link's client properties encrypted in the metadata, and their key outside it
/// (`docs/design/links.md`).
@NullMarked
package io.chronik.links.secret;

import org.jspecify.annotations.NullMarked;
