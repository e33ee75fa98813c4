package io.chronik.search.query.scope;

import io.chronik.search.mapping.FieldKind;
import io.chronik.search.mapping.Gap;
import io.chronik.search.mapping.IndexView;
import io.chronik.search.mapping.Mapping;
import io.chronik.search.mapping.RecordMapper;
import io.chronik.search.query.request.Element;
import io.chronik.search.query.request.Glob;
import io.chronik.search.query.request.SearchDeadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.lucene.index.MultiTerms;
import org.apache.lucene.index.Term;
import org.apache.lucene.index.Terms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.search.BooleanClause;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.FieldExistsQuery;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.StringHelper;

/// Tells the caller which records of one topic a search does not cover. Each method is for one way to use a field.
public final class Coverage {
    private static final Set<String> ALWAYS_INDEXED =
            Set.of(Mapping.PARTITION, Mapping.OFFSET, Mapping.TIMESTAMP, FieldRef.ID, FieldRef.INDEX);

    private final IndexView view;
    private final IndexSearcher searcher;
    private final FieldAccess access;
    private final SearchDeadline deadline;
    private final Consumer<String> warnings;
    private final Set<List<?>> checked = new HashSet<>();

    Coverage(
            IndexView view,
            IndexSearcher searcher,
            FieldAccess access,
            SearchDeadline deadline,
            Consumer<String> warnings) {
        this.view = view;
        this.searcher = searcher;
        this.access = access;
        this.deadline = deadline;
        this.warnings = warnings;
    }

    /// The request names the field.
    void onField(FieldRef field) {
        String path = field.path();
        if (ALWAYS_INDEXED.contains(path)) return;
        onValues();
        if (path.equals(Mapping.KEY)) return;
        report(Gap.OVERFLOW, path, overflow(Element.quote(path)));
        if (!view.present(path).equals(path))
            warnAbout(
                    view.present(path),
                    "A schema has renamed " + Element.quote(path) + " to " + Element.quote(view.present(path)) + ".");
        boolean hasChildren =
                !view.mapping().fields().subMap(path + ".", path + "/").isEmpty();
        if (field.kinds().isEmpty() && !hasChildren && !view.isSelected(path))
            warn("The field " + Element.quote(path)
                    + " is not indexed. Add it to the topic setting chronik.search.fields.");
    }

    /// The request uses a property of hits, such as `_id`, which hides a field of the same name.
    public void onBuiltIn(String name) {
        if (!view.mapping().kinds(name).isEmpty() && access.isReadable(name))
            warn(Element.quote(name)
                    + " stands for the property of a hit here, and not for the records' field of this name."
                    + " Use SQL for that.");
    }

    /// The request searches all fields that match the pattern.
    public void onPattern(String pattern) {
        if (ALWAYS_INDEXED.contains(pattern) || !checked.add(List.of(pattern))) return;
        onValues();

        Glob glob = new Glob(pattern);
        Term first = Gap.OVERFLOW.term(pattern.split("\\*", -1)[0]);
        int pathStart = Gap.OVERFLOW.term("").text().length();
        try {
            Terms terms = MultiTerms.getTerms(view.reader(), first.field());
            TermsEnum gaps = terms == null ? TermsEnum.EMPTY : terms.iterator();
            if (gaps.seekCeil(first.bytes()) == TermsEnum.SeekStatus.END) return;
            for (BytesRef gap = gaps.term();
                    gap != null && StringHelper.startsWith(gap, first.bytes());
                    gap = gaps.next()) {
                deadline.check();
                String path = gap.utf8ToString().substring(pathStart);
                if (!glob.matches(path)
                        || count(new TermQuery(Gap.OVERFLOW.term(path))) == 0
                        || !access.isReadable(path)) continue;
                report(
                        Gap.OVERFLOW,
                        path,
                        overflow(Element.quote(path) + ", which matches " + Element.quote(pattern) + ","));
                return;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The request searches whichever fields the index has.
    public void onAllFields() {
        onValues();
        unmatched().ifPresent(warnings);
    }

    /// The request depends on the values of records.
    public void onValues() {
        report(
                Gap.UNDECODABLE,
                "",
                "whose value is not indexed, because it cannot be decoded or is larger than 4 MiB.");
        report(
                Gap.DROPPED_VALUES,
                "",
                "with too many values, or a string that is too long for the analyzer. These are not indexed.");
    }

    /// The request compares whole strings, some of which may be long.
    public void onWholeStrings(FieldRef field) {
        String name = Element.quote(field.path());
        if (view.mapping().prosePaths().contains(field.path()))
            warnAbout(
                    field.path(),
                    "Only the words of " + name
                            + " were compared, because it holds many different sentences. Use [match_phrase].");
        else
            report(
                    Gap.LONG_STRING,
                    field.path(),
                    "in which " + name
                            + " is too long to be compared, sorted or counted as a whole. Only its words are indexed.");
    }

    /// The request reads only the field's values of this type.
    public void onType(FieldRef field, ValueType type) {
        if (!checked.add(List.of(field.path(), type))) return;

        reportRecords(
                otherThan(field, type),
                field.path(),
                "in which " + Element.quote(field.path()) + " is not " + type.noun() + ". These values were left out.");
    }

    public void onVectors() {
        unmatched().ifPresent(warnings);
        report(Gap.REJECTED_VECTOR, "", "whose vector was rejected. [knn] finds only records with a vector.");
    }

    /// The number of records that have the field, but no value of this type.
    public int otherThan(FieldRef field, ValueType type) {
        List<FieldKind> own = switch (type) {
            case KEYWORD -> List.of(FieldKind.TEXT);
            case LONG, DOUBLE -> ValueType.DOUBLE.kinds();
            case DATE, BOOLEAN -> type.kinds();
        };
        var query = new BooleanQuery.Builder();
        boolean isMixed = false;
        for (FieldKind kind : FieldRef.stored(view.mapping().kinds(field.path()))) {
            if (own.contains(kind) || kind == FieldKind.KEYWORD) continue;
            isMixed = true;
            query.add(new FieldExistsQuery(field.lucene(kind)), BooleanClause.Occur.SHOULD);
        }
        for (FieldKind kind : own) query.add(new FieldExistsQuery(field.lucene(kind)), BooleanClause.Occur.MUST_NOT);
        return isMixed ? count(query.build()) : 0;
    }

    /// Tells of the settings that match no field. They make a result incomplete only if they choose its fields.
    Optional<String> unmatched() {
        return Optional.of(view.unmatchedFields())
                .filter(paths -> !paths.isEmpty())
                .map(paths ->
                        "Topic [" + view.topic() + "]: Its search settings name " + paths + ", which no record has.");
    }

    /// @param problem a sentence
    public void warn(String problem) {
        warnings.accept("Topic [" + view.topic() + "]: " + problem);
    }

    private static String overflow(String field) {
        return "in which " + field + " exceeds a limit of the index, such as " + RecordMapper.MAX_FIELDS
                + " fields. Only a search of all fields finds these values. Choose the fields with the topic setting"
                + " chronik.search.fields, or use SQL.";
    }

    private void report(Gap gap, String path, String description) {
        if (checked.add(List.of(gap, path))) reportRecords(count(new TermQuery(gap.term(path))), path, description);
    }

    private void reportRecords(int records, String path, String description) {
        if (records > 0)
            warnAbout(path, "There " + (records == 1 ? "is 1 record " : "are " + records + " records ") + description);
    }

    /// A pattern may have selected the field, so the caller need not know its name.
    ///
    /// @param path empty if the problem names no field
    private void warnAbout(String path, String problem) {
        warn(
                path.isEmpty() || access.isReadable(path)
                        ? problem
                        : "Some values of a field were left out. You may not read its schema.");
    }

    private int count(Query query) {
        try {
            return searcher.count(query);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
