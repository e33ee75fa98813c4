/// Finds the end offsets at which a query sees each transaction whole or not at all.
///
/// Start reading at [CutService][io.chronik.sql.cut.CutService].
@NullMarked
package io.chronik.sql.cut;

import org.jspecify.annotations.NullMarked;
