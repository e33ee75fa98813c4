/// Follows a schema's later versions from the typed form alone. Each format describes the difference between two of its
/// readers as a [io.chronik.schemas.change.Conversion], and the rest is the same for all formats.
@NullMarked
package io.chronik.schemas.change;

import org.jspecify.annotations.NullMarked;
