/// The request for the state of tiered storage, and its response. Start reading at [StorageStatus].
@NullMarked
package io.chronik.admin.storage;

import org.jspecify.annotations.NullMarked;
