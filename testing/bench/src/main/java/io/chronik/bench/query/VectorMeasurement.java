package io.chronik.bench.query;

import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.bench.load.Measured;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The recall of nearest-neighbour searches with default parameters, against an exact search. Like embeddings of text,
/// the vectors vary in far fewer directions than they have dimensions.
public record VectorMeasurement(QueriedNode node, int records) {
    private static final int DIMENSIONS = 384;
    private static final int DIRECTIONS = 32;
    private static final double NOISE = 1.5;
    private static final int K = 10;
    private static final int SEARCHES = 200;

    public Measured run() throws Exception {
        SplittableRandom random = new SplittableRandom(1);
        double[][] directions = Stream.generate(() -> DoubleStream.generate(random::nextGaussian)
                        .limit(DIMENSIONS)
                        .toArray())
                .limit(DIRECTIONS)
                .toArray(double[][]::new);
        List<float[]> vectors =
                Stream.generate(() -> vector(directions, random)).limit(records).toList();
        String topic = node.create(Map.of("chronik.search.enable", "true", "chronik.search.vector.field", "v"));
        long nowMs = System.currentTimeMillis();
        node.fill(topic, records, _ -> nowMs, i -> "{\"id\":" + i + ",\"v\":" + Arrays.toString(vectors.get(i)) + "}");
        node.awaitIndex(topic, records);
        List<Double> seconds = new ArrayList<>();
        double recalled = 0;
        for (int i = 0; i < SEARCHES; i++) {
            float[] wanted = vector(directions, random);
            String body = "{\"knn\":{\"field\":\"v\",\"k\":" + K + ",\"query_vector\":" + Arrays.toString(wanted)
                    + "},\"_source\":[\"id\"]}";
            List<JsonNode> found = new ArrayList<>();
            seconds.add(Timing.seconds(() -> found.add(node.search(topic, body))));
            List<Integer> exact = nearest(vectors, wanted);
            recalled += found.getFirst()
                    .valueStream()
                    .map(hit -> hit.path("_source").path("id").asInt(-1))
                    .distinct()
                    .filter(exact::contains)
                    .count();
        }
        return Measured.of(Figures.RECALL, recalled / (K * SEARCHES))
                .with(Figures.MILLIONS, records / 1e6)
                .with(Figures.SEARCH_P95_MS, 1e3 * Timing.percentile(seconds, 95));
    }

    /// Of length 1.
    private static float[] vector(double[][] directions, SplittableRandom random) {
        double[] sum = DoubleStream.generate(() -> NOISE * random.nextGaussian())
                .limit(DIMENSIONS)
                .toArray();
        for (double[] direction : directions) {
            double weight = random.nextGaussian();
            for (int i = 0; i < DIMENSIONS; i++) sum[i] += weight * direction[i];
        }
        double length = Math.sqrt(Arrays.stream(sum).map(value -> value * value).sum());
        float[] vector = new float[DIMENSIONS];
        for (int i = 0; i < DIMENSIONS; i++) vector[i] = (float) (sum[i] / length);
        return vector;
    }

    private static List<Integer> nearest(List<float[]> vectors, float[] wanted) {
        double[] similarities = new double[vectors.size()];
        for (int id = 0; id < similarities.length; id++) {
            float[] vector = vectors.get(id);
            for (int i = 0; i < DIMENSIONS; i++) similarities[id] += vector[i] * wanted[i];
        }
        return IntStream.range(0, similarities.length)
                .boxed()
                .sorted(Comparator.comparingDouble(id -> -similarities[id]))
                .limit(K)
                .toList();
    }
}
