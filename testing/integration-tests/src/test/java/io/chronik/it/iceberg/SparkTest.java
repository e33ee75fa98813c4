package io.chronik.it.iceberg;

import io.chronik.it.files.OtherClients;
import io.chronik.it.manual.ManualPage;
import io.chronik.it.node.NodeProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ecosystem")
class SparkTest extends ReaderTestBase {
    private static final Path HOME = OtherClients.CACHE.resolve("spark");

    @BeforeAll
    static void install() {
        OtherClients.install("spark");
    }

    @Test
    void aStreamingJobGetsEveryValueAcrossSchemaChanges() {
        NodeProcess started = startWithDirectory();
        System.out.print("files: spark, "
                + new TableReader(started).run("iceberg_streaming.py", environment(), List.of(started.bootstrap())));
    }

    @Override
    String engine() {
        return "spark";
    }

    @Override
    Map<String, String> environment() {
        return Map.of(
                "JAVA_HOME", HOME.resolve("conda/lib/jvm").toString(),
                "PYTHONPATH", HOME.resolve("python").toString(),
                "SPARK_HOME", HOME.resolve("python/pyspark").toString(),
                "SPARK_LOCAL_IP", "127.0.0.1",
                "ICEBERG_JARS", OtherClients.classPath("spark"));
    }

    /// The installed jar replaces the download of `--packages`.
    @Override
    String queryAsShown(ManualPage page, String httpAddress) {
        environment().forEach(page::environment);
        return page.program("spark-sql", """
                        IFS=: read -r _ artifact version <<<"$2"
                        jar=$(tr : '\\n' <<<"$ICEBERG_JARS" | grep -F "/$artifact-$version.jar") || exit
                        exec "$SPARK_HOME/bin/spark-sql" --conf spark.ui.enabled=false --jars "$jar" "${@:3}"
                        """)
                .replace("127.0.0.1:8080", httpAddress)
                .run("spark-sql")
                .out();
    }
}
