/// How records become Lucene documents, and what a query needs to know about them. The indexer starts at
/// [io.chronik.search.mapping.RecordMapper], and a query at [io.chronik.search.mapping.IndexView].
@NullMarked
package io.chronik.search.mapping;

import org.jspecify.annotations.NullMarked;
