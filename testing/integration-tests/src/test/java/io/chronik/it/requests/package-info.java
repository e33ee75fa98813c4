/// A generator of valid and nearly valid requests of every API that a node serves, in every version that it
/// advertises.
///
/// `RequestWriter` walks Kafka's own schema of a request and asks `FieldValues` for each field, so a new field or
/// version is covered when the library has it. One request is made from one seed and from what the cluster has
/// told so far (`Cluster`, `Conversation`); `Pipeline` sends many, `Comparison` sends each to a real Kafka too.
/// Start reading at `RequestsCommand`.
@NullMarked
package io.chronik.it.requests;

import org.jspecify.annotations.NullMarked;
