/// How much clients may take of a node: bytes, time and changes by user and client id, connections by address.
@NullMarked
package io.chronik.server.quota;

import org.jspecify.annotations.NullMarked;
