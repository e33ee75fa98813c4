@NullMarked
package io.chronik.bench.report;

import org.jspecify.annotations.NullMarked;
