/// Confluent's Schema Registry REST API, as a function from a request and a state to a response and the records to
/// append. It has no I/O, threads or clock.
///
/// Start reading at [RegistryRoute][io.chronik.registry.api.RegistryRoute], the table of calls, and
/// [RegistryApi][io.chronik.registry.api.RegistryApi], which passes each to the class that decides it.
@NullMarked
package io.chronik.registry.api;

import org.jspecify.annotations.NullMarked;
