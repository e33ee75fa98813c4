/// The format of commands in the metadata log and its snapshots: one line of JSON for each.
///
/// Start reading at [CommandCodec], then [CommandFormat]. Each family of commands has a format class of its own.
@NullMarked
package io.chronik.metadata.codec;

import org.jspecify.annotations.NullMarked;
