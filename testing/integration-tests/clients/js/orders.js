// Confluent's JavaScript serializers write and read orders; see ../README.md. KafkaJS carries the records, because
// Confluent's own Kafka client needs a native library that is not on npm.
'use strict';
const fs = require('fs');
const path = require('path');
const cache = path.join(process.env.CHRONIK_CACHE || path.join(process.env.HOME, '.cache/chronik'), 'js', 'package.json');
const load = require('module').createRequire(cache);
process.env.KAFKAJS_NO_PARTITIONER_WARNING = '1';
const { Kafka, logLevel } = load('kafkajs');
const confluent = load('@confluentinc/schemaregistry');
const { create, createFileRegistry, fromBinary } = load('@bufbuild/protobuf');
const { FileDescriptorSetSchema } = load('@bufbuild/protobuf/wkt');

const [command, bootstrap, url, descriptors] = process.argv.slice(2);
const kafka = new Kafka({ brokers: [bootstrap], logLevel: logLevel.NOTHING });
const client = new confluent.SchemaRegistryClient({ baseURLs: [url] });
const { VALUE } = confluent.SerdeType;
const idPlaces = { prefix: confluent.PrefixSchemaIdSerializer, header: confluent.HeaderSchemaIdSerializer };

const schemaText = (...names) => fs.readFileSync(path.join(__dirname, '..', 'schemas', ...names), 'utf8');

async function registerOrder(topic, version, schemaType, extension, referenceName) {
  const subject = `money.${extension}`;
  const money = { schemaType, schema: schemaText('shop', subject) };
  await client.register(subject, money);
  const references = [{ name: referenceName, subject, version: await client.getVersion(subject, money) }];
  return client.register(`${topic}-value`, { schemaType, schema: schemaText(version, `order.${extension}`), references });
}

async function write() {
  const producer = kafka.producer();
  await producer.connect();
  const send = async (topic, serializer, message) => {
    const headers = {};
    const value = await serializer.serialize(topic, message, headers);
    await producer.send({ topic, messages: [{ value, headers }] });
  };
  let registry;
  const protobuf = (conf) => new confluent.ProtobufSerializer(client, VALUE, { ...conf, registry, autoRegisterSchemas: true });
  for (const version of ['v1', 'v2']) {
    const avroId = await registerOrder('avro', version, 'AVRO', 'avsc', 'shop.Money');
    const jsonId = await registerOrder('json', version, 'JSON', 'json', 'money.json');
    registry = createFileRegistry(fromBinary(FileDescriptorSetSchema, fs.readFileSync(path.join(descriptors, version))));
    for (const [place, schemaIdSerializer] of Object.entries(idPlaces)) {
      const order = { id: `js-${version}-${place}`, total: { currency: 'EUR', cents: -5 }, tags: { a: 'b' } };
      if (version === 'v2') order.note = 'gift';
      const avro = new confluent.AvroSerializer(client, VALUE, { schemaIdSerializer, useSchemaId: avroId });
      const json = new confluent.JsonSerializer(client, VALUE, { schemaIdSerializer, useSchemaId: jsonId, validate: true });
      await send('avro', avro, order);
      await send('json', json, order);
      await send('protobuf', protobuf({ schemaIdSerializer }), create(registry.getMessage('shop.Order'), order));
    }
  }
  await send('lines-js', protobuf({}), create(registry.getMessage('shop.Order.Line'), { productName: 'tea' }));
}

// The records of each topic's only partition, up to its current end.
async function fetchAll(topics) {
  const consumer = kafka.consumer({ groupId: 'js', maxWaitTimeInMs: 100 });
  await consumer.connect();
  await consumer.subscribe({ topics, fromBeginning: true });
  const records = Object.fromEntries(topics.map((topic) => [topic, []]));
  const unfinished = new Set(topics);
  await new Promise((resolve, reject) => {
    consumer.on(consumer.events.CRASH, (event) => reject(event.payload.error));
    consumer.run({
      autoCommit: false,
      eachBatch: async ({ batch }) => {
        records[batch.topic].push(...batch.messages);
        if (batch.offsetLag() === '0') unfinished.delete(batch.topic);
        if (unfinished.size === 0) resolve();
      },
    });
  });
  return records;
}

async function read() {
  const deserializers = {
    avro: new confluent.AvroDeserializer(client, VALUE, { useLatestVersion: true }),
    json: new confluent.JsonDeserializer(client, VALUE, { validate: true }),
    protobuf: new confluent.ProtobufDeserializer(client, VALUE, {}),
    'lines-js': new confluent.ProtobufDeserializer(client, VALUE, {}),
  };
  for (const [topic, records] of Object.entries(await fetchAll(Object.keys(deserializers)))) {
    for (const { value, headers } of records) {
      const read = await deserializers[topic].deserialize(topic, value, headers);
      if (topic === 'lines-js') {
        console.log(read.$typeName, read.productName);
      } else {
        // Only Avro's deserializer converts old records to the latest version.
        const note = topic === 'avro' ? read.note : (read.note ?? '');
        console.log(`${topic} ${read.id} ${read.total.cents} ${read.total.currency} ${read.tags.a} [${note}]`);
      }
    }
  }
}

({ write, read })[command]().then(
  () => process.exit(0),
  (error) => {
    console.error(error);
    process.exit(1);
  },
);
