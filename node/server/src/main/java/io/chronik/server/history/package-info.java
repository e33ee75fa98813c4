/// The last 15 minutes of a node, kept in memory for the charts of the console.
///
/// Start reading at [Sampler][io.chronik.server.history.Sampler], the thread that takes the measurements.
@NullMarked
package io.chronik.server.history;

import org.jspecify.annotations.NullMarked;
