package io.chronik.bench.query;

import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.bench.broker.Directories;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.lucene.analysis.standard.StandardAnalyzer;
import org.apache.lucene.document.Document;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.LongField;
import org.apache.lucene.document.TextField;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.store.FSDirectory;

/// Indexes JSON lines with one thread and Lucene's defaults: text is analyzed, numbers are points with doc values, and
/// nothing is stored.
final class PlainLucene {
    private PlainLucene() {}

    /// Returns the size of the index.
    static long index(Path lines, Path directory) throws IOException {
        try (FSDirectory files = FSDirectory.open(directory)) {
            try (IndexWriter writer = new IndexWriter(files, new IndexWriterConfig(new StandardAnalyzer()));
                    BufferedReader in = Files.newBufferedReader(lines)) {
                for (String line; (line = in.readLine()) != null; ) writer.addDocument(document(line));
            }
            long sizeBytes = 0;
            for (String name : files.listAll()) sizeBytes += files.fileLength(name);
            return sizeBytes;
        } finally {
            Directories.delete(directory);
        }
    }

    private static Document document(String json) throws IOException {
        Document document = new Document();
        for (Map.Entry<String, JsonNode> field : QueriedNode.JSON.readTree(json).properties()) {
            JsonNode value = field.getValue();
            document.add(
                    value.isNumber()
                            ? new LongField(field.getKey(), value.longValue(), Field.Store.NO)
                            : new TextField(field.getKey(), value.textValue(), Field.Store.NO));
        }
        return document;
    }
}
