/// What the node that commits a table does in one round. Start at [Committer].
@NullMarked
package io.chronik.iceberg.commit;

import org.jspecify.annotations.NullMarked;
