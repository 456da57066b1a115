// kafkajs: produce BROKERS TOPIC | consume BROKERS TOPIC GROUP COUNT | tour BROKERS. See ../README.md.
const readline = require("readline");
const { Kafka, CompressionTypes, Partitioners, logLevel } = require("kafkajs");

const [deed, brokers, ...rest] = process.argv.slice(2);
const kafka = new Kafka({ brokers: brokers.split(","), logLevel: logLevel.NOTHING, retry: { retries: 50, maxRetryTime: 1000 } });

async function connected(client) {
  await client.connect();
  return client;
}
const producer = () => connected(kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner }));

async function produce(topic) {
  const sender = await producer();
  for await (const value of readline.createInterface({ input: process.stdin })) {
    await sender.send({ topic, messages: [{ value }] });
    console.log(value);
  }
  await sender.disconnect();
}

async function consume(topic, groupId, count) {
  const consumer = await connected(kafka.consumer({ groupId, maxWaitTimeInMs: 200 }));
  await consumer.subscribe({ topic, fromBeginning: true });
  const seen = new Set();
  await new Promise(enough => consumer.run({
    eachMessage: async ({ message }) => {
      console.log(message.value.toString());
      if (seen.add(message.value.toString()).size >= Number(count)) enough();
    },
  }));
  await consumer.disconnect();
}

async function tour() {
  const admin = await connected(kafka.admin());
  const topics = [{ topic: "js", numPartitions: 1, replicationFactor: 3 }];
  console.log(await admin.createTopics({ topics }), await admin.createTopics({ topics }));
  const sender = await producer();
  const [sent] = await sender.send({ topic: "js", compression: CompressionTypes.GZIP, messages: [{ value: "하나" }, { value: "둘" }] });
  console.log(sent.baseOffset, sent.errorCode);
  await sender.disconnect();
  await consume("js", "js", 2);
  console.log(JSON.stringify(await admin.fetchOffsets({ groupId: "js", topics: ["js"] })));
  console.log(JSON.stringify(await admin.fetchTopicOffsets("js")));
  console.log(JSON.stringify(await admin.deleteGroups(["js"])));
  await admin.disconnect();
}

({ produce, consume, tour })[deed](...rest);
