/// The requests about a cluster's continuous backup. Start at [BackupRequest].
@NullMarked
package io.chronik.admin.backup;

import org.jspecify.annotations.NullMarked;
