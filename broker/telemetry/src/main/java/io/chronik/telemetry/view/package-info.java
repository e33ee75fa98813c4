/// Shows what the inventories know: for the whole cluster to the command line and the console ([ClientDirectory]),
/// and for one node to Prometheus ([PrometheusExport]).
@NullMarked
package io.chronik.telemetry.view;

import org.jspecify.annotations.NullMarked;
