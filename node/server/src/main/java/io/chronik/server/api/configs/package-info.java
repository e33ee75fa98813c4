/// The handlers that describe, alter and list configs. They read the effective values from the metadata image,
/// present them exactly as Kafka does, and submit changes to the controller.
///
/// Start reading at [ConfigApis].
@NullMarked
package io.chronik.server.api.configs;

import org.jspecify.annotations.NullMarked;
