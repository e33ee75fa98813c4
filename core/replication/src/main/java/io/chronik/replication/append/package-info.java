/// What an append to a replica waits for, and how it can end.
@NullMarked
package io.chronik.replication.append;

import org.jspecify.annotations.NullMarked;
