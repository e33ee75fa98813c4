/// The console: files for a browser (`Assets`; their sources are this module's resources), and the routes under `/v1`
/// that are all it knows of the cluster (docs/console.md). Start at [Console].
@NullMarked
package io.chronik.console;

import org.jspecify.annotations.NullMarked;
