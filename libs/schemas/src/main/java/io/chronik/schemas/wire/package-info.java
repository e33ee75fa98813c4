/// Confluent's wire format: how a record's key or value says which schema it was written with.
///
/// Start reading at [WireFormat][io.chronik.schemas.wire.WireFormat]. This package loads no format's library.
@NullMarked
package io.chronik.schemas.wire;

import org.jspecify.annotations.NullMarked;
