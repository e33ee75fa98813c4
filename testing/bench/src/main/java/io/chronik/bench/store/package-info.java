/// The S3 server of the `tiers-*` cases.
@NullMarked
package io.chronik.bench.store;

import org.jspecify.annotations.NullMarked;
