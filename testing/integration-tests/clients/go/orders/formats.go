package main

import (
	"bytes"
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"strings"

	"github.com/bufbuild/protocompile"
	"github.com/hamba/avro/v2"
	"github.com/santhosh-tekuri/jsonschema/v6"
	"github.com/twmb/franz-go/pkg/sr"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protodesc"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/descriptorpb"
	"google.golang.org/protobuf/types/dynamicpb"
)

// Where a decoded Protobuf message has the name of its type.
const typeNameKey = "$typeName"

// The texts of an order's schema and of its one reference.
type sources struct{ order, moneyName, money string }

type format struct {
	schemaType                         sr.SchemaType
	extension, moneySubject, moneyName string
	orderIndex                         []int
	encode                             func(sources, []int, object) []byte
	decode                             func(sources, []int, []byte) object
}

// By topic.
var formats = map[string]format{
	"avro":     {sr.TypeAvro, "avsc", "money.avsc", "shop.Money", nil, encodeAvro, decodeAvro},
	"json":     {sr.TypeJSON, "json", "money.json", "money.json", nil, encodeJSON, decodeJSON},
	"protobuf": {sr.TypeProtobuf, "proto", "shop/money.proto", "shop/money.proto", []int{0}, encodeProtobuf, decodeProtobuf},
}

func avroSchema(s sources) avro.Schema {
	names := &avro.SchemaCache{}
	must(avro.ParseWithCache(s.money, "", names))
	return must(avro.ParseWithCache(s.order, "", names))
}

func encodeAvro(s sources, _ []int, value object) []byte {
	return must(avro.Marshal(avroSchema(s), value))
}

func decodeAvro(s sources, _ []int, payload []byte) (value object) {
	check(avro.Unmarshal(avroSchema(s), payload, &value))
	return value
}

func encodeJSON(_ sources, _ []int, value object) []byte {
	return must(json.Marshal(value))
}

func decodeJSON(s sources, _ []int, payload []byte) object {
	compiler := jsonschema.NewCompiler()
	check(compiler.AddResource(s.moneyName, must(jsonschema.UnmarshalJSON(strings.NewReader(s.money)))))
	check(compiler.AddResource("order.json", must(jsonschema.UnmarshalJSON(strings.NewReader(s.order)))))
	value := must(jsonschema.UnmarshalJSON(bytes.NewReader(payload)))
	check(must(compiler.Compile("order.json")).Validate(value))
	return value.(object)
}

func protobufFile(s sources) protoreflect.FileDescriptor {
	texts := protocompile.SourceAccessorFromMap(map[string]string{"order.proto": s.order, s.moneyName: s.money})
	compiler := protocompile.Compiler{Resolver: &protocompile.SourceResolver{Accessor: texts}}
	return must(compiler.Compile(context.Background(), "order.proto"))[0]
}

func newMessage(s sources, index []int) *dynamicpb.Message {
	message := protobufFile(s).Messages().Get(index[0])
	for _, nested := range index[1:] {
		message = message.Messages().Get(nested)
	}
	return dynamicpb.NewMessage(message)
}

func encodeProtobuf(s sources, index []int, value object) []byte {
	message := newMessage(s, index)
	check(protojson.Unmarshal(must(json.Marshal(value)), message))
	return must(proto.Marshal(message))
}

func decodeProtobuf(s sources, index []int, payload []byte) (value object) {
	message := newMessage(s, index)
	check(proto.Unmarshal(payload, message))
	check(json.Unmarshal(must(protojson.Marshal(message)), &value))
	value[typeNameKey] = message.Descriptor().FullName()
	return value
}

// writeDescriptors compiles each version as protoc would, for the clients that usually have generated code.
func writeDescriptors(directory string) {
	for _, version := range []string{"v1", "v2"} {
		order := protobufFile(sources{schemaFile(version, "order.proto"), "shop/money.proto", schemaFile("shop", "money.proto")})
		files := &descriptorpb.FileDescriptorSet{File: []*descriptorpb.FileDescriptorProto{
			protodesc.ToFileDescriptorProto(order.Imports().Get(0)),
			protodesc.ToFileDescriptorProto(order),
		}}
		check(os.WriteFile(filepath.Join(directory, version), must(proto.Marshal(files)), 0o644))
	}
}
