/// The activities that need only one class each. Queues, tiers, links and clients have their own packages.
@org.jspecify.annotations.NullMarked
package io.chronik.simulator.features;
