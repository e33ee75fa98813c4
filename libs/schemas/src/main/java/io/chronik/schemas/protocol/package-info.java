/// A call of the schema registry's REST API, apart from its transport. HTTP carries it for serializers and other
/// tools; the Kafka protocol carries it for the CLI, the console, and between nodes.
@NullMarked
package io.chronik.schemas.protocol;

import org.jspecify.annotations.NullMarked;
