/// The entry points of a child process that runs queries. The node never loads these classes.
@NullMarked
package io.chronik.sql.child;

import org.jspecify.annotations.NullMarked;
