/// Nodes with every feature on, whose disks run out of space. [Applications] is the load and its model.
@NullMarked
package io.chronik.it.fault.space;

import org.jspecify.annotations.NullMarked;
