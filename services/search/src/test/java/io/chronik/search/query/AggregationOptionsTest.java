package io.chronik.search.query;

import static io.chronik.search.query.IndexedTopics.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AggregationOptionsTest {
    private static final IndexedTopics TOPICS = QueriesTest.orders();

    @ParameterizedTest
    @CsvSource(delimiter = '#', commentCharacter = '%', quoteCharacter = '`', textBlock = """
            'terms':{'field':'amount'} # /buckets # [{'key':10.0,'doc_count':1},{'key':10.5,'doc_count':1},{'key':'unknown','doc_count':1}]
            'terms':{'field':'paid','size':1} # /buckets # [{'key':0,'key_as_string':'false','doc_count':1}]
            'terms':{'field':'id','order':{'_key':'desc'}} # /buckets/0/key # 9007199254740993
            'terms':{'field':'nowhere','missing':'none'} # /buckets # [{'key':'none','doc_count':4}]
            'terms':{'field':'country.keyword','size':1,'order':{'s.max':'desc'}},'aggs':{'s':{'stats':{'field':'amount'}}} # /buckets/0/key # 'IT'
            'avg':{'field':'amount'},'meta':{'a':1} # `` # {'value':10.25,'meta':{'a':1}}
            'sum':{'field':'amount','missing':1} # /value # 22.5
            'max':{'field':'at'} # /value_as_string # '2026-03-10T11:30:00.000Z'
            'min':{'field':'nowhere'} # /value # null
            'range':{'field':'at','keyed':true,'ranges':[{'key':'recent','from':'now-1d'}]} # /buckets/recent/doc_count # 2
            'date_histogram':{'field':'at','calendar_interval':'quarter','format':'yyyy-MM'} # /buckets/0/key_as_string # '2025-10'
            'date_histogram':{'field':'at','fixed_interval':'12h','offset':'+1h','min_doc_count':1} # /buckets/1/key_as_string # '2026-03-09T13:00:00.000Z'
            'date_histogram':{'field':'at','calendar_interval':'year','extended_bounds':{'min':'2024','max':'now'}} # /buckets/0 # {'key':1704067200000,'key_as_string':'2024-01-01T00:00:00.000Z','doc_count':0}
            """)
    void optionIsHonoured(String aggregation, String pointer, String expected) {
        JsonNode response = TOPICS.search("{'aggs':{'x':{" + aggregation + "}}}", "orders");
        assertThat(response.at("/aggregations/x" + pointer)).isEqualTo(json(expected));
    }
}
