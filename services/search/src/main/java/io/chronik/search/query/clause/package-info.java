/// Turns the clauses of Elasticsearch's query language into Lucene queries. Start at
/// [io.chronik.search.query.clause.QueryCompiler].
@NullMarked
package io.chronik.search.query.clause;

import org.jspecify.annotations.NullMarked;
