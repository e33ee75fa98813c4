/// Lets the catalog queries of PostgreSQL's clients run in the engine.
/// [io.chronik.postgres.catalog.Translation] rewrites a query, and defines the catalog relations that it names
/// as common table expressions (`docs/design/queries.md`).
@NullMarked
package io.chronik.postgres.catalog;

import org.jspecify.annotations.NullMarked;
