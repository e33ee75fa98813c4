/// Inbound connections: accepts them, parses their requests, calls the handler, and sends the responses in request
/// order. Each connection belongs to one event loop, and only completed requests cross threads.
///
/// Start reading at [SocketServer], then follow a request through [KafkaListener], [KafkaConnection],
/// [InFlightRequest] and [ResponseQueue]. Relies on `net.frame`, `net.tls`, `net.response` and `net.transport`, and
/// knows no API except for the framing of Produce and ApiVersions.
@NullMarked
package io.chronik.net.listener;

import org.jspecify.annotations.NullMarked;
