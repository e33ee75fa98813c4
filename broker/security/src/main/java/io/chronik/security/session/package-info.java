/// The routes under `/v1/session`, with which the console and the CLI log in and out.
package io.chronik.security.session;
