/// What runs in the node's own class loader, with its libraries. Not for users.
@NullMarked
package io.chronik.junit.hosted;

import org.jspecify.annotations.NullMarked;
