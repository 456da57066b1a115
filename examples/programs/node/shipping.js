// Creates a shipment for each order. Usage: node shipping.js naive|idempotent
const { randomUUID } = require("node:crypto");
const { Kafka } = require("kafkajs");
const mysql = require("mysql2/promise");

const idempotent = process.argv[2] === "idempotent";
const database = mysql.createPool({ host: "database", user: "app", password: "example-password", database: "shop" });

async function ship({ message }) {
  const order = JSON.parse(message.value);
  // BUG in the naive form: a redelivered order gets a new key, and so a second shipment.
  const key = idempotent ? `order-${order.id}` : randomUUID();
  await database.query({ sql: "INSERT IGNORE INTO shipments VALUES (?, ?)", timeout: 5000 }, [key, order.id]);
  console.log("shipped order", order.id);
}

async function main() {
  const kafka = new Kafka({ brokers: ["kafka:9092"] });
  const consumer = kafka.consumer({ groupId: "shipping", sessionTimeout: 6000, heartbeatInterval: 1000, maxWaitTimeInMs: 1000 });
  consumer.on(consumer.events.CRASH, ({ payload }) => {
    if (!payload.restart) process.exit(1);
  });
  await consumer.connect();
  await consumer.subscribe({ topic: "orders", fromBeginning: true });
  await consumer.run({ eachMessage: ship });
}

main();
