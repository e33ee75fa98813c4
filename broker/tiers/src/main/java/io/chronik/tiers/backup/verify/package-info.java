/// Reads a backup back from its store, without a cluster. Start at [BackupVerifier].
@NullMarked
package io.chronik.tiers.backup.verify;

import org.jspecify.annotations.NullMarked;
