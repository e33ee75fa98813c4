/// The network between test nodes: loopback, or network namespaces that can be partitioned.
@NullMarked
package io.chronik.it.cluster.network;

import org.jspecify.annotations.NullMarked;
