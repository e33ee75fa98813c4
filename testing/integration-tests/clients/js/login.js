// kafkajs logs in, writes a record and reads it back; see ../README.md.
'use strict';
const path = require('path');
const cache = path.join(process.env.CHRONIK_CACHE || path.join(process.env.HOME, '.cache/chronik'), 'js', 'package.json');
const load = require('module').createRequire(cache);
process.env.KAFKAJS_NO_PARTITIONER_WARNING = '1';
const { Kafka, logLevel } = load('kafkajs');

async function echo(kafka, topic) {
  const producer = kafka.producer();
  await producer.connect();
  await producer.send({ topic, messages: [{ value: 'hello' }] });
  await producer.disconnect();
  const consumer = kafka.consumer({ groupId: topic });
  await consumer.connect();
  await consumer.subscribe({ topic, fromBeginning: true });
  const read = await new Promise((resolve, reject) => {
    consumer.on(consumer.events.CRASH, (event) => reject(event.payload.error));
    consumer.run({ eachMessage: async ({ message }) => resolve(message.value.toString()) });
  });
  await consumer.disconnect();
  return read;
}

const [bootstrap, topic, mechanism, username, password] = process.argv.slice(2);
const sasl =
  mechanism === 'OAUTHBEARER'
    ? { mechanism: 'oauthbearer', oauthBearerProvider: async () => ({ value: password }) }
    : { mechanism: mechanism.toLowerCase(), username, password };
const kafka = new Kafka({ brokers: [bootstrap], sasl, ssl: false, retry: { retries: 2 }, logLevel: logLevel.NOTHING });
echo(kafka, topic).then(
  (read) => {
    console.log(read);
    process.exit(0);
  },
  (error) => {
    console.error(String(error));
    process.exit(1);
  },
);
