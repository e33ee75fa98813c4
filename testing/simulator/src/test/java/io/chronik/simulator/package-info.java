/// A deterministic simulation of a cluster in one thread. Real replicas and logs run on simulated disks, a
/// simulated network and a virtual clock, all driven by one seed. Start at [Simulation];
/// docs/contributing/simulation.md explains how to run it.
@org.jspecify.annotations.NullMarked
package io.chronik.simulator;
