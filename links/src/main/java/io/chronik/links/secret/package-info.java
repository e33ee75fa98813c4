/// Keeps a link's client properties encrypted in the metadata, and their key outside it (ADR 0133).
@NullMarked
package io.chronik.links.secret;

import org.jspecify.annotations.NullMarked;
