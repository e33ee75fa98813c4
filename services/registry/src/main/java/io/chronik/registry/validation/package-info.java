/// Validates produced records against the schema registry before they are appended
/// (`docs/design/schema-registry.md`).
///
/// [SchemaValidation] finds the [TopicValidator] of a topic. That decides on which thread a batch is checked, waits
/// for the registry if necessary, and reports the result. [BatchScan] reads the records, and [FieldCheck] decides
/// about one key or value; neither does I/O.
@NullMarked
package io.chronik.registry.validation;

import org.jspecify.annotations.NullMarked;
