// Produces a record with KafkaJS, then consumes it in a group.
import { readFileSync } from "node:fs";
import { Kafka, logLevel, Partitioners } from "kafkajs";

const { TOPIC: topic = "greetings", BOOTSTRAP_SERVERS = "127.0.0.1:9092", CA_FILE } = process.env;

/** @type {import("kafkajs").KafkaConfig} */
const connection = { brokers: [BOOTSTRAP_SERVERS], logLevel: logLevel.ERROR };
if (CA_FILE) {
  // TLS and SCRAM
  const { SASL_USERNAME: username = "", SASL_PASSWORD: password = "" } = process.env;
  connection.ssl = { ca: [readFileSync(CA_FILE, "utf8")] };
  connection.sasl = { mechanism: "scram-sha-512", username, password };
}
const kafka = new Kafka(connection);

const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner });
await producer.connect();
await producer.send({ topic, messages: [{ key: "ann", value: "hello from JavaScript" }] });
await producer.disconnect();

const consumer = kafka.consumer({ groupId: "example-javascript", maxWaitTimeInMs: 500 });
await consumer.connect();
await consumer.subscribe({ topic, fromBeginning: true });
// Stop after the first batch. KafkaJS commits its offsets.
consumer.on(consumer.events.END_BATCH_PROCESS, () => consumer.disconnect());
await consumer.run({ eachMessage: async ({ message }) => console.log(`offset ${message.offset}: ${message.value}`) });
