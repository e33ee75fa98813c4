/// An object store in a directory, such as a network file system that all nodes mount.
@NullMarked
package io.chronik.objectstore.directory;

import org.jspecify.annotations.NullMarked;
