package io.chronik.schemas.json;

import java.util.Map;

/// A linked schema.
///
/// @param patterns every regular expression in the graph, by its text
record SchemaGraph(Subschema root, Map<String, SchemaPattern> patterns) {}
