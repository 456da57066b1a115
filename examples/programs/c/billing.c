// Sends an invoice for each order. Usage: billing commit-first|commit-last
#include <librdkafka/rdkafka.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static void fail(const char* reason) {
  fprintf(stderr, "%s\n", reason);
  exit(1);
}

static void check_delivery(rd_kafka_t* producer, const rd_kafka_message_t* invoice, void* opaque) {
  if (invoice->err) fail(rd_kafka_err2str(invoice->err));
}

static void set(rd_kafka_conf_t* conf, const char* name, const char* value) {
  char error[256];
  if (rd_kafka_conf_set(conf, name, value, error, sizeof error) != RD_KAFKA_CONF_OK) fail(error);
}

static rd_kafka_t* new_client(rd_kafka_type_t type, rd_kafka_conf_t* conf) {
  char error[256];
  set(conf, "bootstrap.servers", "localhost:9092");
  rd_kafka_t* client = rd_kafka_new(type, conf, error, sizeof error);
  if (!client) fail(error);
  return client;
}

static rd_kafka_t* new_producer(void) {
  rd_kafka_conf_t* conf = rd_kafka_conf_new();
  set(conf, "enable.idempotence", "true");
  rd_kafka_conf_set_dr_msg_cb(conf, check_delivery);
  return new_client(RD_KAFKA_PRODUCER, conf);
}

static rd_kafka_t* new_consumer(void) {
  rd_kafka_conf_t* conf = rd_kafka_conf_new();
  set(conf, "group.id", "billing");
  set(conf, "auto.offset.reset", "earliest");
  set(conf, "enable.auto.commit", "false");
  set(conf, "session.timeout.ms", "6000");
  set(conf, "heartbeat.interval.ms", "2000");
  rd_kafka_t* consumer = new_client(RD_KAFKA_CONSUMER, conf);
  rd_kafka_poll_set_consumer(consumer);
  rd_kafka_topic_partition_list_t* topics = rd_kafka_topic_partition_list_new(1);
  rd_kafka_topic_partition_list_add(topics, "orders", RD_KAFKA_PARTITION_UA);
  rd_kafka_subscribe(consumer, topics);
  rd_kafka_topic_partition_list_destroy(topics);
  return consumer;
}

static void send_invoice(rd_kafka_t* producer, const rd_kafka_message_t* order) {
  rd_kafka_resp_err_t error =
      rd_kafka_producev(producer, RD_KAFKA_V_TOPIC("invoices"),
                        RD_KAFKA_V_VALUE(order->payload, order->len), RD_KAFKA_V_END);
  if (error) fail(rd_kafka_err2str(error));
  while (rd_kafka_flush(producer, 1000) == RD_KAFKA_RESP_ERR__TIMED_OUT) continue;
}

static void commit(rd_kafka_t* consumer, const rd_kafka_message_t* order) {
  rd_kafka_resp_err_t error = rd_kafka_commit_message(consumer, order, false);
  if (error) fprintf(stderr, "commit failed: %s\n", rd_kafka_err2str(error));
}

int main(int argc, char** argv) {
  const bool commits_first = argc > 1 && strcmp(argv[1], "commit-first") == 0;
  rd_kafka_t* producer = new_producer();
  rd_kafka_t* consumer = new_consumer();
  for (;;) {
    rd_kafka_message_t* order = rd_kafka_consumer_poll(consumer, 1000);
    if (!order) continue;
    if (order->err) {
      fprintf(stderr, "%s\n", rd_kafka_message_errstr(order));
    } else if (commits_first) {
      commit(consumer, order);  // BUG: a crash after this line loses the order
      send_invoice(producer, order);
    } else {
      send_invoice(producer, order);
      commit(consumer, order);
    }
    rd_kafka_message_destroy(order);
  }
}
