package io.chronik.objectstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoreUrlTest {
    @ParameterizedTest
    @CsvSource({
        "s3://bucket,s3://bucket",
        "s3://bucket/,s3://bucket",
        "' S3://my.bucket//a//B/ ',s3://my.bucket/a/B",
        "FILE:////mnt//my dir/,file:///mnt/my dir"
    })
    void equalLocationsHaveEqualUrls(String text, String normalized) {
        assertThat(StoreUrl.parse(text)).hasToString(normalized);
    }

    @ParameterizedTest
    @CsvSource({
        "'',s3://BUCKET/PREFIX or file:///DIR",
        "/mnt/x,file:///DIR",
        "gs://bucket,s3://BUCKET",
        "https://host/bucket,s3.endpoint",
        "s3://host:9000/bucket,s3.endpoint",
        "s3://,bucket name",
        "s3://Bucket,lowercase",
        "s3://key:hunter2@bucket,credentials",
        "s3://bucket/a?b,prefix",
        "s3://bucket/a/../b,..",
        "file://mnt/x,three slashes",
        "file:///,below the root",
        "file:///a%20b,plain path",
        "file:///é,ASCII"
    })
    void anInvalidUrlIsExplained(String text, String reason) {
        assertThatThrownBy(() -> StoreUrl.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(reason)
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void anyTextIsRejectedWithAReasonOrHasAStableNormalForm() {
        List<String> pieces = List.of(
                "/",
                "/",
                "//",
                ".",
                "..",
                "abc",
                "b-1",
                "A",
                " ",
                ":",
                "@",
                "%",
                "?",
                "#",
                "\\",
                "\0",
                "\n",
                "é",
                "=",
                "s3://",
                "x".repeat(300));
        Random random = new Random(7);
        int accepted = 0;
        for (int round = 0; round < 20_000 * Integer.getInteger("test.scale", 1); round++) {
            StringBuilder text = new StringBuilder(
                    List.of("s3://", "s3://bucket", "file://", "file:///", "").get(random.nextInt(5)));
            for (int count = random.nextInt(7); count > 0; count--)
                text.append(pieces.get(random.nextInt(pieces.size())));
            if (random.nextInt(4) == 0) text.setLength(random.nextInt(text.length() + 1));
            StoreUrl url;
            try {
                url = StoreUrl.parse(text.toString());
            } catch (IllegalArgumentException e) {
                assertThat(e.getMessage()).startsWith("The URL of the object store ");
                continue;
            }
            accepted++;
            assertThat(StoreUrl.parse(url.toString())).isEqualTo(url);
            assertThat(url + "/").doesNotContain("/../", "/./");
        }
        assertThat(accepted).isGreaterThan(1000);
    }
}
