/// The entry point for parsing a schema of any format: [SchemaParser][io.chronik.schemas.formats.SchemaParser].
@NullMarked
package io.chronik.schemas.formats;

import org.jspecify.annotations.NullMarked;
