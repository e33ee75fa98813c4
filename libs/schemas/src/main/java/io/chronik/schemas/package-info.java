/// What the schema registry, validation in the broker and the record viewers need from a schema, whatever its format.
///
/// Start reading at [ParsedSchema][io.chronik.schemas.ParsedSchema]. Each format has a package of its own, which alone
/// uses that format's libraries. Nothing in this module does I/O.
@NullMarked
package io.chronik.schemas;

import org.jspecify.annotations.NullMarked;
