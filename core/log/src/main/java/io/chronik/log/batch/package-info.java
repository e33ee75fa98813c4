/// Kafka's v2 record batch format, read and patched in place in a `ByteBuffer` without an object per record. It
/// does no I/O, and relies only on `config` and the codecs of kafka-clients.
///
/// Start reading at [BatchHeader], which has the layout, and then at [BatchValidator], which decides whether a
/// client's batch is accepted. [RecordCursor] iterates over a batch's records, and [EndMarker] is the transaction
/// marker.
@NullMarked
package io.chronik.log.batch;

import org.jspecify.annotations.NullMarked;
