package io.chronik.http;

import io.chronik.http.protocol.Request;
import io.chronik.http.protocol.Response;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Routes whose paths start with a name that users choose, such as `/{topic}/_search`. They would overlap the routes of
/// other features, so they only get the requests that nothing else takes.
///
/// @param rejection explains why a request that none of the routes takes is not supported. It is called without
///     authentication. If it is empty, the status is 404 or 405 as usual. It may also answer a GET of `/`.
public record Fallback(List<Route> routes, Function<Request, Optional<Response>> rejection) {}
