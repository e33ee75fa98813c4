/// The console's routes for searching, reading, exporting and producing records.
///
/// Reading records is the only console work that can take much of a node's heap and processor time, so [ScanScheduler]
/// makes requests take turns and [ScanThrottle] slows them while producers need the machine. The search itself is in
/// the `admin` module. Start reading at [RecordRoutes].
@NullMarked
package io.chronik.console.records;

import org.jspecify.annotations.NullMarked;
