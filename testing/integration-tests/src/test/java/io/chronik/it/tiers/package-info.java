/// Tiered storage, backup and restore, with real nodes and a real S3 server.
@NullMarked
package io.chronik.it.tiers;

import org.jspecify.annotations.NullMarked;
