/// The request for what takes the nodes' disks, and when they will be full.
@NullMarked
package io.chronik.protocol.disk;

import org.jspecify.annotations.NullMarked;
