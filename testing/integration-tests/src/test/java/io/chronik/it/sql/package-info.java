/// SQL on real nodes with real child processes, through the CLI's protocol, HTTP and the PostgreSQL port.
@NullMarked
package io.chronik.it.sql;

import org.jspecify.annotations.NullMarked;
