package io.chronik.search.mapping;

import org.apache.lucene.analysis.Analyzer;
import org.apache.lucene.analysis.DelegatingAnalyzerWrapper;
import org.apache.lucene.analysis.ar.ArabicAnalyzer;
import org.apache.lucene.analysis.cjk.CJKAnalyzer;
import org.apache.lucene.analysis.core.KeywordAnalyzer;
import org.apache.lucene.analysis.core.SimpleAnalyzer;
import org.apache.lucene.analysis.core.WhitespaceAnalyzer;
import org.apache.lucene.analysis.cz.CzechAnalyzer;
import org.apache.lucene.analysis.da.DanishAnalyzer;
import org.apache.lucene.analysis.de.GermanAnalyzer;
import org.apache.lucene.analysis.el.GreekAnalyzer;
import org.apache.lucene.analysis.en.EnglishAnalyzer;
import org.apache.lucene.analysis.es.SpanishAnalyzer;
import org.apache.lucene.analysis.fa.PersianAnalyzer;
import org.apache.lucene.analysis.fi.FinnishAnalyzer;
import org.apache.lucene.analysis.fr.FrenchAnalyzer;
import org.apache.lucene.analysis.hi.HindiAnalyzer;
import org.apache.lucene.analysis.hu.HungarianAnalyzer;
import org.apache.lucene.analysis.id.IndonesianAnalyzer;
import org.apache.lucene.analysis.it.ItalianAnalyzer;
import org.apache.lucene.analysis.nl.DutchAnalyzer;
import org.apache.lucene.analysis.no.NorwegianAnalyzer;
import org.apache.lucene.analysis.pt.PortugueseAnalyzer;
import org.apache.lucene.analysis.ro.RomanianAnalyzer;
import org.apache.lucene.analysis.ru.RussianAnalyzer;
import org.apache.lucene.analysis.standard.StandardAnalyzer;
import org.apache.lucene.analysis.sv.SwedishAnalyzer;
import org.apache.lucene.analysis.tr.TurkishAnalyzer;
import org.apache.lucene.index.IndexWriter;

/// The values of `chronik.search.analyzer`. A language's analyzer stems words and drops its stop words.

public final class Analyzers {
    /// Keeps a phrase from matching across two elements of an array.
    private static final int POSITION_GAP = 100;

    /// Lucene rejects a document with a longer term, which only the `keyword` analyzer can produce.
    private static final int MAX_TOKEN_CHARS = IndexWriter.MAX_TERM_LENGTH / 3;

    private Analyzers() {}

    public static Analyzer named(String name) {
        Analyzer plain = plain(name);
        return new DelegatingAnalyzerWrapper(Analyzer.GLOBAL_REUSE_STRATEGY) {
            @Override
            protected Analyzer getWrappedAnalyzer(String field) {
                return plain;
            }

            @Override
            public int getPositionIncrementGap(String field) {
                return POSITION_GAP;
            }
        };
    }

    /// The longest string that the analyzer accepts.
    static int maxChars(String name) {
        return name.equals("keyword") ? MAX_TOKEN_CHARS : Integer.MAX_VALUE;
    }

    private static Analyzer plain(String name) {
        return switch (name) {
            case "standard" -> new StandardAnalyzer();
            case "simple" -> new SimpleAnalyzer();
            case "whitespace" -> new WhitespaceAnalyzer();
            case "keyword" -> new KeywordAnalyzer();
            case "arabic" -> new ArabicAnalyzer();
            case "cjk" -> new CJKAnalyzer();
            case "czech" -> new CzechAnalyzer();
            case "danish" -> new DanishAnalyzer();
            case "dutch" -> new DutchAnalyzer();
            case "english" -> new EnglishAnalyzer();
            case "finnish" -> new FinnishAnalyzer();
            case "french" -> new FrenchAnalyzer();
            case "german" -> new GermanAnalyzer();
            case "greek" -> new GreekAnalyzer();
            case "hindi" -> new HindiAnalyzer();
            case "hungarian" -> new HungarianAnalyzer();
            case "indonesian" -> new IndonesianAnalyzer();
            case "italian" -> new ItalianAnalyzer();
            case "norwegian" -> new NorwegianAnalyzer();
            case "persian" -> new PersianAnalyzer();
            case "portuguese" -> new PortugueseAnalyzer();
            case "romanian" -> new RomanianAnalyzer();
            case "russian" -> new RussianAnalyzer();
            case "spanish" -> new SpanishAnalyzer();
            case "swedish" -> new SwedishAnalyzer();
            case "turkish" -> new TurkishAnalyzer();
            default -> throw new IllegalArgumentException("unknown analyzer " + name);
        };
    }
}
