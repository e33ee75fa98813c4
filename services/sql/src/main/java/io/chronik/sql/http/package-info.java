/// SQL over HTTP: `/v1/sql`, and the routes of chronik-stream under `/_sql`.
@NullMarked
package io.chronik.sql.http;

import org.jspecify.annotations.NullMarked;
