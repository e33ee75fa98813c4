/// What nodes and clients share: the carrier of Chronik's own requests, their JSON, and errors. An error is a
/// [Failure] with a one-line message for the user. Start reading at [AdminResults], then at `extension`.
@NullMarked
package io.chronik.protocol;

import org.jspecify.annotations.NullMarked;
