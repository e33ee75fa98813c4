package io.chronik.search.query.clause;

import io.chronik.search.query.request.Element;
import java.util.Collections;

/// A clause of the form `{"match": {FIELD: OPTIONS}}`, or its short form `{"match": {FIELD: VALUE}}`.
record FieldClause(String field, Element options) {
    /// @param valueKey the option that the short form sets
    static FieldClause of(Element clause, String valueKey) {
        Element field = clause.onlyMember("field");
        Object options = field.isObject() ? field.value() : Collections.singletonMap(valueKey, field.value());
        return new FieldClause(field.name(), new Element(clause.name(), options));
    }
}
