package io.chronik.tiers.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.host.config.NodeSettings;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.objectstore.StoreOptions;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoreSettingsTest {
    private static final KafkaConfigCatalog CATALOG = new KafkaConfigCatalog();

    @Test
    void withoutSettingsThereIsNoStoreAndTheDefaultsApply() {
        assertThat(StoreSettings.url(settings("url="))).isEmpty();
        assertThat(StoreSettings.options(settings("url="))).isEqualTo(StoreOptions.DEFAULTS);
    }

    @Test
    void everySettingReachesTheOptions() {
        NodeSettings settings = settings(
                "url=S3://bucket/a/ timeout.ms=500 s3.endpoint=https://store:9000 s3.region=r s3.access.key.id=id s3.secret.access.key=hunter2"
                        + " s3.session.token=t s3.ca.file=/ca.pem s3.encryption=AWS:KMS s3.kms.key.id=k s3.checksum=Md5");

        assertThat(StoreSettings.url(settings)).contains("s3://bucket/a");
        assertThat(StoreSettings.options(settings))
                .isEqualTo(new StoreOptions(
                        Duration.ofMillis(500),
                        Optional.of(URI.create("https://store:9000")),
                        Optional.of("r"),
                        true,
                        Optional.of(new StoreOptions.Keys("id", "hunter2", "t")),
                        Optional.of(Path.of("/ca.pem")),
                        StoreOptions.Encryption.KMS,
                        Optional.of("k"),
                        StoreOptions.Checksum.MD5));
        assertThat(StoreSettings.options(settings).toString()).doesNotContain("hunter2");
        assertThat(StoreSettings.options(settings("s3.endpoint=https://store s3.path.style=false"))
                        .pathStyle())
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "url=bucket,chronik.storage.url is invalid",
        "s3.endpoint=store:9000,https://HOST",
        "s3.endpoint=https://id:hunter2@store,without credentials",
        "s3.endpoint=http://[,https://HOST",
        "s3.region=eu/west,name of a region",
        "s3.access.key.id=id,secret.access.key is not",
        "s3.secret.access.key=hunter2,access.key.id is not",
        "s3.session.token=hunter2,access.key.id is not",
        "s3.kms.key.id=k,encryption=aws:kms",
        "s3.ca.file=/no/such.pem,it does not exist",
        "s3.ca.file=pom.xml,PEM certificates"
    })
    void aBadSettingIsExplained(String text, String explanation) {
        List<String> problems = new ArrayList<>();
        StoreSettings.check(settings(text), problems);
        assertThat(problems).singleElement().asString().contains(explanation).doesNotContain("hunter2");
    }

    private static NodeSettings settings(String text) {
        Map<String, String> set = new HashMap<>();
        for (String setting : text.split(" ", -1))
            set.put("chronik.storage." + setting.split("=", 2)[0], setting.split("=", 2)[1]);
        return new NodeSettings(CATALOG, set);
    }
}
