/// Assembles the parts of tiered storage and backup on a node.
@NullMarked
package io.chronik.tiers.node;

import org.jspecify.annotations.NullMarked;
