// Drives the library that the argument names: KafkaJS, NestJS's transport on it, or confluent-js. README.md has the protocol.
const { setTimeout: sleep } = require("timers/promises");

const host = require("net").connect(1, "127.0.0.1");
const nest = process.argv[2] === "nestjs" && require("@nestjs/microservices");
const confluent = process.argv[2] === "confluent-js" && require("@confluentinc/kafka-javascript").KafkaJS;
const { Kafka } = confluent || require("kafkajs");

function say(verb, ...words) {
  const encoded = (word) => Buffer.from(Buffer.isBuffer(word) ? word : String(word)).toString("base64");
  host.write([verb, ...words.map((word) => (word === null ? "-" : encoded(word)))].join(" ") + "\n");
}

function codeOf(error) {
  if (error.cause) return codeOf(error.cause);
  return error.code >= -1 ? error.code : /timeout|timed out/i.test(error.name + error.message) ? 7 : 13;
}

const pairs = (words) => words.flatMap((name, at) => (at % 2 ? [] : [[String(name), words[at + 1]]]));

function optionsOf(words) {
  const options = { client: { logLevel: 1 }, producer: {}, send: {}, consumer: {}, subscribe: {}, run: {} };
  const { client, producer, send, consumer, subscribe, run } = options;
  const setters = {
    "bootstrap.servers": (value) => (client.brokers = value.split(",")),
    "client.id": (value) => (client.clientId = value),
    "request.timeout.ms": (value) => (client.requestTimeout = +value),
    acks: (value) => (send.acks = value === "all" ? -1 : +value),
    retries: (value) => (producer.retry = { retries: +value }),
    "enable.idempotence": (value) => (producer.idempotent = value === "true"),
    "max.in.flight.requests.per.connection": (value) => (producer.maxInFlightRequests = +value),
    "transactional.id": (value) => Object.assign(producer, { transactionalId: value, idempotent: true }),
    "transaction.timeout.ms": (value) => (producer.transactionTimeout = +value),
    "group.id": (value) => (consumer.groupId = value),
    "session.timeout.ms": (value) => (consumer.sessionTimeout = +value),
    "heartbeat.interval.ms": (value) => (consumer.heartbeatInterval = +value),
    "max.poll.interval.ms": (value) => (consumer.rebalanceTimeout = +value),
    "isolation.level": (value) => (consumer.readUncommitted = value === "read_uncommitted"),
    "auto.offset.reset": (value) => (subscribe.fromBeginning = value === "earliest"),
    "enable.auto.commit": (value) => (run.autoCommit = value === "true"),
    "auto.commit.interval.ms": (value) => (run.autoCommitInterval = +value),
  };
  for (const [name, value] of pairs(words)) {
    if (!setters[name]) throw new Error(`logquake cannot pass ${name} to it`);
    setters[name](String(value));
  }
  if (!confluent) return options;
  // confluent-js takes all of them when a client is created.
  return {
    client: { kafkaJS: client },
    producer: { kafkaJS: { ...producer, ...send } },
    consumer: { kafkaJS: { ...consumer, ...subscribe, ...run } },
  };
}

let options, producer, transaction, consumer, stop, inHand, arrived;
const unanswered = new Set();
const waiting = [];
let sendError;

// The handler returns when the workload has processed the record.
function handle(topic, partition, message) {
  return new Promise((finish, fail) => {
    waiting.push({ topic, partition, message, finish, fail });
    arrived?.();
  });
}

function finishRecord() {
  inHand?.finish();
  inHand = undefined;
}

const commands = {
  async producer(...words) {
    options = optionsOf(words);
    const { client, send } = options;
    if (nest) {
      const proxy = new nest.ClientKafka({ client, producer: options.producer, send, producerOnlyMode: true });
      producer = await proxy.connect();
    } else {
      producer = new Kafka(client).producer(options.producer);
      await producer.connect();
    }
  },
  // KafkaJS would stamp each attempt anew, and the checkers recognise a retry by its timestamp.
  send(number, topic, key, value, ...headers) {
    const messages = [{ key, value, headers: Object.fromEntries(pairs(headers)), timestamp: String(Date.now()) }];
    const sent = (transaction ?? producer).send({ topic: String(topic), messages, ...options.send }).then(
      ([stored]) => say("acked", number, stored?.partition ?? -1, stored?.baseOffset ?? stored?.offset ?? -1),
      (error) => say("failed", number, codeOf((sendError = error)), error.message),
    );
    unanswered.add(sent);
    sent.then(() => unanswered.delete(sent));
  },
  init() {}, // The first transaction does that.
  async begin() {
    sendError = undefined;
    transaction = await producer.transaction();
  },
  async "commit-transaction"() {
    await Promise.all(unanswered);
    if (sendError) throw new Error(`a send has failed: ${sendError.message}`);
    await transaction.commit();
  },
  async "abort-transaction"() {
    await Promise.all(unanswered);
    await transaction.abort();
  },
  async "close-producer"() {
    await Promise.race([Promise.all(unanswered), sleep(30_000)]);
    await producer.disconnect();
  },
  async consumer(topics, ...words) {
    const { client, consumer: own, subscribe, run } = optionsOf(words);
    if (nest) {
      const server = new nest.ServerKafka({ client, consumer: own, subscribe, run, postfixId: "" });
      server.parser = { parse: (message) => message }; // Its own parser turns the bytes into JSON.
      for (const topic of String(topics).split(","))
        server.addHandler(topic, (_, context) => handle(topic, context.getPartition(), context.getMessage()), true);
      await server.listen(() => {});
      [consumer, stop] = [server.consumer, () => server.close()];
    } else {
      consumer = new Kafka(client).consumer(own);
      stop = () => consumer.disconnect();
      if (confluent) await consumer.connect();
      await consumer.subscribe({ topics: String(topics).split(","), ...subscribe });
      consumer.run({ ...run, eachMessage: ({ topic, partition, message }) => handle(topic, partition, message) });
    }
    return ["single"];
  },
  async poll() {
    finishRecord();
    if (waiting.length === 0) await Promise.race([new Promise((wake) => (arrived = wake)), sleep(500)]);
    inHand = waiting.shift();
    if (inHand) say("record", inHand.topic, inHand.partition, inHand.message.offset, inHand.message.key, inHand.message.value);
  },
  async commit() {
    const { topic, partition, message } = inHand;
    await consumer.commitOffsets([{ topic, partition, offset: String(+message.offset + 1) }]);
  },
  fail() {
    inHand.fail(new Error("the handler has failed"));
  },
  async "close-consumer"() {
    const stopped = stop();
    finishRecord();
    await Promise.race([stopped, sleep(30_000)]);
  },
};

(async () => {
  for await (const line of require("readline").createInterface({ input: host })) {
    const [verb, ...words] = line.split(" ");
    try {
      say("ok", ...((await commands[verb](...words.map((word) => (word === "-" ? null : Buffer.from(word, "base64"))))) ?? []));
    } catch (error) {
      say("error", codeOf(error), error.message);
    }
  }
})();
