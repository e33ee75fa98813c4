package io.chronik.http.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ResponseWriterTest {
    @Test
    void onlyAClientThatAcceptsGzipGetsIt() {
        for (String asks : List.of("gzip", "deflate, GZIP;q=0.5", "br;q=1.0,x-gzip", "*"))
            assertThat(gzip(asks, true)).as(asks).isTrue();
        for (String refuses :
                List.of("", "identity", "gzip;q=0", "gzip; q=0.000", "deflate", "*, gzip;q=0", "gzip;q=0.1, identity"))
            assertThat(gzip(refuses, true)).as(refuses).isFalse();
        assertThat(gzip("gzip", false)).isFalse();
        assertThat(gzip("gzip, identity;q=0", false)).isTrue();
    }

    private static boolean gzip(String accepted, boolean isLarge) {
        return AcceptedCoding.gzip(new DefaultHttpHeaders().add("Accept-Encoding", accepted), isLarge);
    }

    @Test
    void theDayOfTheDateHasTwoDigits() {
        assertThat(ResponseWriter.date(Instant.parse("1994-11-06T08:49:37Z")))
                .isEqualTo("Sun, 06 Nov 1994 08:49:37 GMT");
        assertThat(ResponseWriter.date(Instant.parse("2026-12-20T00:00:00Z")))
                .isEqualTo("Sun, 20 Dec 2026 00:00:00 GMT");
    }
}
