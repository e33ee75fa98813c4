package io.chronik.search.mapping;

import java.util.Optional;
import org.apache.lucene.document.KnnFloatVectorField;
import org.apache.lucene.index.IndexableField;
import org.apache.lucene.index.VectorSimilarityFunction;
import org.apache.lucene.search.MatchNoDocsQuery;
import org.apache.lucene.search.Query;
import org.jspecify.annotations.Nullable;

/// The vectors of an index.
///
/// @param dimensions 0 until the first vector has been indexed, unless the topic sets it
/// @param similarity `cosine`, `dot_product` or `l2_norm`
public record VectorField(String path, int dimensions, String similarity) {
    public static final int MAX_DIMENSIONS = 4_096;

    /// With fewer candidates, the graph search misses more than one neighbour in twenty.
    private static final int MIN_CANDIDATES = 400;

    /// Keeps sums of squares finite.
    private static final double MAX_SQUARED_LENGTH = 1e36;

    public VectorSimilarityFunction function() {
        return switch (similarity) {
            // Vectors are normalized first, which gives the same scores with a third of the work.
            case "cosine" -> VectorSimilarityFunction.DOT_PRODUCT;
            case "dot_product" -> VectorSimilarityFunction.MAXIMUM_INNER_PRODUCT;
            case "l2_norm" -> VectorSimilarityFunction.EUCLIDEAN;
            default -> throw new IllegalArgumentException("unknown similarity " + similarity);
        };
    }

    /// Why the vector can be neither indexed nor searched for, as a clause.
    public Optional<String> defect(float[] vector) {
        if (dimensions > 0 && vector.length != dimensions)
            return Optional.of("it has " + vector.length + " dimensions, and the index has " + dimensions);
        if (vector.length == 0 || vector.length > MAX_DIMENSIONS)
            return Optional.of("it must have from 1 to " + MAX_DIMENSIONS + " dimensions");
        double squaredLength = squaredLength(vector);
        if (Double.isNaN(squaredLength) || squaredLength > MAX_SQUARED_LENGTH)
            return Optional.of("it has a value that is NaN, infinite or too large");
        if (squaredLength == 0 && similarity.equals("cosine"))
            return Optional.of("it is all zeros, which has no cosine");
        return Optional.empty();
    }

    /// Matches at least `candidates` of the nearest documents that pass the filter, scored by similarity. Keep the best
    /// `k`.
    ///
    /// @throws SearchRefused if the vector has a [#defect]
    public Query nearest(float[] vector, int candidates, @Nullable Query filter) {
        Optional<String> defect = defect(vector);
        if (defect.isPresent())
            throw SearchRefused.invalid("The query vector for [" + path + "] is invalid: " + defect.get() + ".");
        if (dimensions == 0) return MatchNoDocsQuery.INSTANCE;
        return new NearestQuery(
                FieldKind.VECTOR.luceneName(path), scaled(vector), Math.max(candidates, MIN_CANDIDATES), filter);
    }

    /// The vector must have no [#defect].
    public IndexableField field(float[] vector) {
        return new KnnFloatVectorField(FieldKind.VECTOR.luceneName(path), scaled(vector), function());
    }

    private float[] scaled(float[] vector) {
        if (!similarity.equals("cosine")) return vector;
        double length = Math.sqrt(squaredLength(vector));
        float[] unit = new float[vector.length];
        for (int i = 0; i < unit.length; i++) unit[i] = (float) (vector[i] / length);
        return unit;
    }

    private static double squaredLength(float[] vector) {
        double sum = 0;
        for (float value : vector) sum += (double) value * value;
        return sum;
    }
}
