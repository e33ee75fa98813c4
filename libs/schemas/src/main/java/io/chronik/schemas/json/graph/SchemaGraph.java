package io.chronik.schemas.json.graph;

import java.util.Map;

/// A linked schema.
///
/// @param patterns every regular expression in the graph, by its text
public record SchemaGraph(Subschema root, Map<String, SchemaPattern> patterns) {}
