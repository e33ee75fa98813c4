/// All that the class loader of the tests and that of the node have in common. Not for users.
@NullMarked
package io.chronik.junit.bridge;

import org.jspecify.annotations.NullMarked;
