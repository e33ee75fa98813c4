// kafkajs transforms a topic exactly once; see ../README.md.
'use strict';
const path = require('path');
const cache = path.join(process.env.CHRONIK_CACHE || path.join(process.env.HOME, '.cache/chronik'), 'js', 'package.json');
const load = require('module').createRequire(cache);
process.env.KAFKAJS_NO_PARTITIONER_WARNING = '1';
const { Kafka, logLevel } = load('kafkajs');

async function copy(kafka, source, target, count) {
  const producer = kafka.producer({ transactionalId: target, idempotent: true, maxInFlightRequests: 1 });
  const consumer = kafka.consumer({ groupId: target, maxWaitTimeInMs: 50, maxBytesPerPartition: 4096 });
  await producer.connect();
  await consumer.connect();
  await consumer.subscribe({ topic: source, fromBeginning: true });
  let number = 0;
  let copied = 0;
  const transact = async ({ partition, messages }, commits) => {
    const transaction = await producer.transaction();
    await transaction.send({
      topic: target,
      acks: -1,
      messages: messages.map(({ key, value }) => ({ key, value: value.toString().toUpperCase(), partition })),
    });
    const next = BigInt(messages[messages.length - 1].offset) + 1n;
    await transaction.sendOffsets({
      consumerGroupId: target,
      topics: [{ topic: source, partitions: [{ partition, offset: String(next) }] }],
    });
    await (commits ? transaction.commit() : transaction.abort());
  };
  await new Promise((resolve, reject) => {
    consumer.on(consumer.events.CRASH, (event) => reject(event.payload.error));
    consumer.run({
      autoCommit: false,
      eachBatch: async ({ batch, isRunning }) => {
        if (copied >= count || !isRunning()) return;
        if (++number % 3 === 0) await transact(batch, false);
        await transact(batch, true);
        copied += batch.messages.length;
        if (copied >= count) resolve();
      },
    });
  });
  await consumer.disconnect();
  await producer.disconnect();
  return copied;
}

const [bootstrap, source, target, count] = process.argv.slice(2);
copy(new Kafka({ brokers: bootstrap.split(','), logLevel: logLevel.ERROR }), source, target, Number(count)).then(
  (copied) => {
    console.log(copied);
    process.exit(0);
  },
  (error) => {
    console.error(error);
    process.exit(1);
  },
);
