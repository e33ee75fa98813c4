/// JSON Schema, drafts 4, 6, 7, 2019-09 and 2020-12: parsing, compatibility, and validation of payloads.
///
/// Start reading at [JsonSchemas][io.chronik.schemas.json.JsonSchemas]. `SchemaLinker` turns a document and its
/// references into a graph of `Subschema`s that uses the keywords of draft 2020-12 only. Everything else works on
/// that graph: `SchemaComparison` decides compatibility, `ScanValidator` accepts most valid payloads, and
/// `GraphValidator` runs networknt's validator on the others. The library never sees a URI, so it cannot fetch one. A
/// `WorkBudget` bounds each validation and each comparison (`docs/design/schema-registry.md`).
@NullMarked
package io.chronik.schemas.json;

import org.jspecify.annotations.NullMarked;
