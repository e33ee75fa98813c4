/// Tests with a disk that fills up, fails or is slow, and with a node that cannot start.
@NullMarked
package io.chronik.it.fault;

import org.jspecify.annotations.NullMarked;
