/// Nodes, topics and their health.
@NullMarked
package io.chronik.admin.cluster;

import org.jspecify.annotations.NullMarked;
