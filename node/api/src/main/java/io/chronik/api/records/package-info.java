/// How a service takes part in the life of records: it can check them when they are produced, read the replicas on
/// its node, and keep records from being deleted.
@NullMarked
package io.chronik.api.records;

import org.jspecify.annotations.NullMarked;
