/// `chronik generate`: configuration files for Grafana, Prometheus, Docker Compose and systemd. The templates are
/// resources in this package. Start reading at [GenerateCommand].
@NullMarked
package io.chronik.cli.generate;

import org.jspecify.annotations.NullMarked;
