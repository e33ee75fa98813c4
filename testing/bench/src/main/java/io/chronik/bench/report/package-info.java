/// Stores results, compares them with the targets, and renders the Markdown tables. Start at [Pages].
@NullMarked
package io.chronik.bench.report;

import org.jspecify.annotations.NullMarked;
