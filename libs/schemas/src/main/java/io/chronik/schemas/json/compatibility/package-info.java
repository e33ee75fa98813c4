/// Decides whether one JSON Schema accepts everything that another does. Start reading at [SchemaComparison].
@NullMarked
package io.chronik.schemas.json.compatibility;

import org.jspecify.annotations.NullMarked;
