/// Avro schemas and payloads.
///
/// Start reading at [AvroSchemas][io.chronik.schemas.avro.AvroSchemas]. Apache Avro parses and prints schemas. Its
/// readers allocate the lengths that a payload claims, and its checks of defaults and of compatibility can take
/// exponential time, so this package has bounded ones, which the tests compare with Avro's.
@NullMarked
package io.chronik.schemas.avro;

import org.jspecify.annotations.NullMarked;
