package io.chronik.search.index;

import io.chronik.search.mapping.VectorField;
import java.io.IOException;
import org.apache.lucene.codecs.KnnVectorsFormat;
import org.apache.lucene.codecs.KnnVectorsReader;
import org.apache.lucene.codecs.KnnVectorsWriter;
import org.apache.lucene.codecs.lucene104.Lucene104Codec;
import org.apache.lucene.codecs.lucene99.Lucene99HnswVectorsFormat;
import org.apache.lucene.index.SegmentReadState;
import org.apache.lucene.index.SegmentWriteState;

/// Lucene's default codec, with longer vectors than its default limit allows. The files are those of plain Lucene.
final class IndexCodec extends Lucene104Codec {
    private static final int NEIGHBOURS = 16;
    private static final int BEAM_WIDTH = 100;

    private static final KnnVectorsFormat HNSW = new Lucene99HnswVectorsFormat(NEIGHBOURS, BEAM_WIDTH);

    private static final KnnVectorsFormat VECTORS = new KnnVectorsFormat(HNSW.getName()) {
        @Override
        public KnnVectorsWriter fieldsWriter(SegmentWriteState state) throws IOException {
            return HNSW.fieldsWriter(state);
        }

        @Override
        public KnnVectorsReader fieldsReader(SegmentReadState state) throws IOException {
            return HNSW.fieldsReader(state);
        }

        @Override
        public int getMaxDimensions(String field) {
            return VectorField.MAX_DIMENSIONS;
        }
    };

    @Override
    public KnnVectorsFormat getKnnVectorsFormatForField(String field) {
        return VECTORS;
    }
}
