// franz-go and its sr package write and read orders; see ../../README.md. sr leaves the formats to other libraries.
package main

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/sr"
)

const idHeader = "__value_schema_id"

type object = map[string]any

type shop struct {
	ctx       context.Context
	bootstrap string
	registry  *sr.Client
	header    sr.ConfluentHeader
}

// schemaFile reads from ../../schemas. The program is built into the cache, so $SCHEMAS says where that is.
func schemaFile(names ...string) string {
	return string(must(os.ReadFile(filepath.Join(append([]string{os.Getenv("SCHEMAS")}, names...)...))))
}

func main() {
	ctx, cancel := context.WithTimeout(context.Background(), 2*time.Minute)
	defer cancel()
	if os.Args[1] == "descriptors" {
		writeDescriptors(os.Args[2])
		return
	}
	s := &shop{ctx: ctx, bootstrap: os.Args[2], registry: must(sr.NewClient(sr.URLs(os.Args[3])))}
	if os.Args[1] == "write" {
		s.write()
	} else {
		s.read()
	}
}

func (s *shop) write() {
	// KafkaJS does not read the default, Snappy, by itself.
	client := must(kgo.NewClient(kgo.SeedBrokers(s.bootstrap), kgo.ProducerBatchCompression(kgo.GzipCompression())))
	defer client.Close()
	var records []*kgo.Record
	for _, version := range []string{"v1", "v2"} {
		for topic, f := range formats {
			registered := s.register(topic, version, f)
			for _, place := range []string{"prefix", "header"} {
				order := object{
					"id":    "go-" + version + "-" + place,
					"total": object{"currency": "EUR", "cents": -5},
					"tags":  object{"a": "b"},
				}
				if version == "v2" {
					order["note"] = "gift"
				}
				payload := f.encode(s.sources(registered.Schema), f.orderIndex, order)
				record := &kgo.Record{Topic: topic, Value: payload}
				if place == "prefix" {
					record.Value = append(must(s.header.AppendEncode(nil, registered.ID, f.orderIndex)), payload...)
				} else {
					guid := must(s.header.AppendEncodeGUID(nil, registered.GUID, f.orderIndex))
					record.Headers = []kgo.RecordHeader{{Key: idHeader, Value: guid}}
				}
				records = append(records, record)
			}
		}
	}
	// Go's descriptors count the entry type of the map that comes before Line.
	lineIndex := []int{0, 1}
	lines := s.register("lines-go", "v2", formats["protobuf"])
	line := encodeProtobuf(s.sources(lines.Schema), lineIndex, object{"productName": "tea"})
	records = append(records, &kgo.Record{
		Topic: "lines-go",
		Value: append(must(s.header.AppendEncode(nil, lines.ID, lineIndex)), line...),
	})
	check(client.ProduceSync(s.ctx, records...).FirstErr())
}

func (s *shop) register(topic, version string, f format) sr.SubjectSchema {
	money := must(s.registry.CreateSchema(s.ctx, f.moneySubject,
		sr.Schema{Type: f.schemaType, Schema: schemaFile("shop", "money."+f.extension)}))
	return must(s.registry.CreateSchema(s.ctx, topic+"-value", sr.Schema{
		Type:       f.schemaType,
		Schema:     schemaFile(version, "order."+f.extension),
		References: []sr.SchemaReference{{Name: f.moneyName, Subject: money.Subject, Version: money.Version}},
	}))
}

func (s *shop) read() {
	for topic, f := range formats {
		for _, record := range s.fetchAll(topic) {
			order := s.decode(record, f)
			total, note := order["total"].(object), order["note"]
			if note == nil {
				note = ""
			}
			fmt.Printf("%s %s %v %s %s [%s]\n",
				topic, order["id"], total["cents"], total["currency"], order["tags"].(object)["a"], note)
		}
	}
	for _, record := range s.fetchAll("lines-go") {
		line := s.decode(record, formats["protobuf"])
		fmt.Println(line[typeNameKey], line["productName"])
	}
}

// fetchAll reads the topic's only partition up to its current end.
func (s *shop) fetchAll(topic string) []*kgo.Record {
	client := must(kgo.NewClient(kgo.SeedBrokers(s.bootstrap), kgo.ConsumeTopics(topic)))
	defer client.Close()
	var records []*kgo.Record
	for end := int64(1); int64(len(records)) < end; {
		fetches := client.PollFetches(s.ctx)
		check(fetches.Err())
		fetches.EachPartition(func(p kgo.FetchTopicPartition) { end = p.HighWatermark })
		records = append(records, fetches.Records()...)
	}
	return records
}

func (s *shop) decode(record *kgo.Record, f format) object {
	inHeader := len(record.Headers) > 0
	framing := record.Value
	if inHeader {
		framing = record.Headers[0].Value
	}
	id, guid, rest, err := s.header.DecodeIDOrGUID(framing)
	check(err)
	var index []int
	if f.schemaType == sr.TypeProtobuf {
		index, rest, err = s.header.DecodeIndex(rest, 10)
		check(err)
	}
	if inHeader {
		return f.decode(s.sources(must(s.registry.SchemaByGUID(s.ctx, guid)).Schema), index, record.Value)
	}
	return f.decode(s.sources(must(s.registry.SchemaByID(s.ctx, id))), index, rest)
}

// sources gives the texts as the registry returns them.
func (s *shop) sources(schema sr.Schema) sources {
	reference := schema.References[0]
	money := must(s.registry.SchemaByVersion(s.ctx, reference.Subject, reference.Version))
	return sources{order: schema.Schema, moneyName: reference.Name, money: money.Schema.Schema}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}
