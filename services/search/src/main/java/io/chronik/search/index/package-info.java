/// Keeps a Lucene index for each assigned topic, behind the log (`docs/design/queries.md`). Start with
/// [io.chronik.search.index.Indexes].
@NullMarked
package io.chronik.search.index;

import org.jspecify.annotations.NullMarked;
