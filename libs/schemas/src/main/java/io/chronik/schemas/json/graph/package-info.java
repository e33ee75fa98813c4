/// Reads a JSON Schema document and links it with its references into one graph, in which every `$ref` is resolved.
/// Start reading at [SchemaLinker]. [WorkBudget] bounds all later work on the graph.
@NullMarked
package io.chronik.schemas.json.graph;

import org.jspecify.annotations.NullMarked;
