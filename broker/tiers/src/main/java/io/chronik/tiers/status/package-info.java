/// What operators see of the object store: metrics, health findings, and the status of the whole cluster. It only
/// reads what the other packages publish. Start reading at [NodeStorageStatus].
@NullMarked
package io.chronik.tiers.status;

import org.jspecify.annotations.NullMarked;
