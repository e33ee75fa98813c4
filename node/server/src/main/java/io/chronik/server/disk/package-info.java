/// Tells operators what takes a node's disk, and when it will be full. Start reading at [NodeDisk].
@NullMarked
package io.chronik.server.disk;

import org.jspecify.annotations.NullMarked;
