/// Accepts most valid payloads in one pass over their bytes, without building a tree. It never rejects: whatever it
/// does not accept goes to the library, which has the last word and writes the error. Start reading at [ScanValidator].
@NullMarked
package io.chronik.schemas.json.scan;

import org.jspecify.annotations.NullMarked;
