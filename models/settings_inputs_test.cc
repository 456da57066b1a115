// Files of settings as people have them, and what they are told of each.
#include <gtest/gtest.h>

#include <string>

#include "models/broker/config.h"
#include "models/client/config.h"
#include "models/connect/worker/worker_config.h"
#include "models/zookeeper/zoo_cfg.h"
#include "sim/base/format.h"

namespace logquake {
namespace {

SettingsReport producer(const PropertiesText& text) { return kafka::check_producer_settings(text); }
SettingsReport consumer(const PropertiesText& text) {
  return kafka::check_consumer_settings(text, {{"group.id", "group"}});
}

struct Input {
  const char* what;
  SettingsReport (*check)(const PropertiesText& text);
  const char* text;
  const char* told;  // "line:column problem", and notices behind a star
};

const Input inputs[] = {
    {"a broker in a container", kafka::check_broker_settings,
     "broker.id=1\n"
     "zookeeper.connect=zookeeper:2181\n"
     "listeners=INTERNAL://0.0.0.0:29092,EXTERNAL://0.0.0.0:9092\n"
     "advertised.listeners=INTERNAL://kafka:29092,EXTERNAL://localhost:9092\n"
     "listener.security.protocol.map=INTERNAL:PLAINTEXT,EXTERNAL:PLAINTEXT\n"
     "inter.broker.listener.name=INTERNAL\n"
     "offsets.topic.replication.factor=1\n"
     "confluent.license.topic.replication.factor=1\n",
     "* accepted without effect here: broker.id, zookeeper.connect, listeners, "
     "advertised.listeners, listener.security.protocol.map, inter.broker.listener.name, "
     "confluent.license.topic.replication.factor\n"},
    {"a broker without ZooKeeper", kafka::check_broker_settings,
     "process.roles=broker,controller\n"
     "node.id=1\n"
     "controller.quorum.voters=1@localhost:9093\n"
     "listeners=PLAINTEXT://:9092,CONTROLLER://:9093\n"
     "listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT\n"
     "controller.listener.names=CONTROLLER\n",
     "* accepted without effect here: node.id, listeners, "
     "listener.security.protocol.map, controller.listener.names\n"},
    {"a file of Kafka 0.10", kafka::check_broker_settings,
     "broker.id=0\nport=9092\nhost.name=localhost\nadvertised.host.name=localhost\n"
     "zookeeper.sync.time.ms=1000\n",
     "* accepted without effect here: broker.id, host.name, advertised.host.name, "
     "zookeeper.sync.time.ms\n"},
    {"written by Ansible on Windows", kafka::check_broker_settings,
     "\xEF\xBB\xBF# managed\r\nauto.create.topics.enable = False\r\n"
     "unclean.leader.election.enable: True\r\n",
     ""},
    {"yes for true", kafka::check_broker_settings,
     "num.partitions=3\nauto.create.topics.enable=yes\n",
     "2:27 Invalid value yes for configuration auto.create.topics.enable: Expected value to be "
     "either true or false\n"},
    {"units behind numbers", kafka::check_broker_settings,
     "log.retention.hours=7d\nlog.segment.bytes=1GB\n",
     "1:21 Invalid value 7d for configuration log.retention.hours: Not a number of type INT\n"
     "2:19 Invalid value 1GB for configuration log.segment.bytes: Not a number of type INT\n"},
    {"a comment behind a value", kafka::check_broker_settings,
     "min.insync.replicas=2 # two of three\n",
     "1:21 Invalid value 2 # two of three for configuration min.insync.replicas: Not a number of "
     "type INT\n"},
    {"names of topics for brokers", kafka::check_broker_settings,
     "retention.ms=1000\ncleanup.policy=compact\n",
     "1:1 retention.ms: unknown setting; did you mean "
     "\"log.retention.ms\"?\n"
     "2:1 cleanup.policy: unknown setting; did you mean "
     "\"log.cleanup.policy\"?\n"},
    {"the environment of a container", kafka::check_broker_settings,
     "KAFKA_LOG_RETENTION_HOURS=1\nKAFKA_CFG_NUM_PARTITIONS=3\n",
     "1:1 KAFKA_LOG_RETENTION_HOURS: unknown setting; did you mean \"log.retention.hours\"?\n"
     "2:1 KAFKA_CFG_NUM_PARTITIONS: unknown setting; did you mean \"num.partitions\"?\n"},
    {"a password for TLS", kafka::check_broker_settings,
     "listeners=SSL://:9093\nssl.keystore.password=secret\n",
     "* line 1: listeners: TLS applies to programs and to real clients of `logquake serve`, with "
     "a test CA or the files of [tls] in place of the key stores\n"
     "* accepted without effect here: ssl.keystore.password\n"},
    {"a topic with a misspelt name", kafka::check_topic_settings, "retention.msec=1000\n",
     "1:1 retention.msec: unknown setting; did you mean "
     "\"retention.ms\"?\n"},
    {"a fast producer", producer,
     "acks=1\nlinger.ms=5\ncompression.type=lz4\nbatch.size=65536\n"
     "key.serializer=org.apache.kafka.common.serialization.StringSerializer\n",
     "* accepted without effect here: key.serializer\n"},
    {"a producer with a contradiction", producer, "enable.idempotence=true\nacks=1\n",
     "2:6 Must set acks to all in order to use the idempotent producer. Otherwise we cannot "
     "guarantee idempotence.\n"},
    {"names of librdkafka", producer, "queue.buffering.max.ms=5\n",
     "1:1 queue.buffering.max.ms: unknown setting\n"},
    {"a consumer of transactions", consumer,
     "isolation.level=read_committed\nmax.poll.records = 100\nauto.offset.rest=earliest\n",
     "3:1 auto.offset.rest: unknown setting; did you mean "
     "\"auto.offset.reset\"?\n"},
    {"names of Spring", consumer, "spring.kafka.consumer.auto-offset-reset=earliest\n",
     "1:1 spring.kafka.consumer.auto-offset-reset: unknown setting; did you mean "
     "\"auto.offset.reset\"?\n"},
    {"a static member", consumer, "group.instance.id=worker-1\nsession.timeout.ms=30000\n", ""},
    {"a consumer that beats too late", consumer,
     "session.timeout.ms=3000\nheartbeat.interval.ms=3000\n",
     "2:23 Heartbeat must be set lower than the session timeout\n"},
    {"a worker with interceptors", connect::check_worker_settings,
     "group.id=1\n"
     "consumer.interceptor.classes=io.confluent.monitoring.clients.interceptor."
     "MonitoringConsumerInterceptor\n"
     "producer.interceptor.classes=com.example.Stamp\n"
     "rest.port=8084\n"
     "internal.key.converter=org.apache.kafka.connect.json.JsonConverter\n",
     "3:1 producer.interceptor.classes: interceptors are not modelled; expected no value or "
     "\"io.confluent.monitoring.clients.interceptor.MonitoringProducerInterceptor\", found "
     "\"com.example.Stamp\"\n"
     "* accepted without effect here: rest.port, internal.key.converter, "
     "consumer.interceptor.classes\n"},
    {"a worker with Avro", connect::check_worker_settings,
     "value.converter=io.confluent.connect.avro.AvroConverter\n"
     "value.converter.schema.registry.url=http://localhost:8081\n",
     ""},
    {"a worker with secrets elsewhere", connect::check_worker_settings,
     "config.providers=file\n"
     "config.providers.file.class=org.apache.kafka.common.config.provider.FileConfigProvider\n"
     "group.id=${file:/opt/worker.properties:group}\n",
     "3:10 group.id: nobody fills in placeholders here; expected the value itself, found "
     "\"${file:/opt/worker.properties:group}\"\n"
     "* accepted without effect here: config.providers, config.providers.file.class\n"},
    {"ZooKeeper in a container", zookeeper::check_zoo_cfg,
     "dataDir=/data\ndataLogDir=/datalog\ntickTime=2000\ninitLimit=5\nsyncLimit=2\n"
     "autopurge.snapRetainCount=3\nautopurge.purgeInterval=0\nmaxClientCnxns=60\n"
     "standaloneEnabled=true\nadmin.enableServer=true\n"
     "server.1=zoo1:2888:3888;2181\nserver.2=zoo2:2888:3888;2181\nserver.3=zoo3:2888:3888;2181\n",
     "* accepted without effect here: dataLogDir, admin.enableServer\n"},
    {"a zoo.cfg with small mistakes", zookeeper::check_zoo_cfg,
     "ticktime=2000\nclientPort=99999\nserver.1=zoo1\n",
     "1:1 ticktime: unknown setting; did you mean \"tickTime\"?\n"
     "2:12 Invalid value 99999 for configuration clientPort: Value must be no more than 65535\n"
     "3:10 server.1: 'zoo1' is not host:quorumPort:electionPort[:observer]\n"},
};

std::string told(const Input& input) {
  const auto report = input.check(read_properties(input.text));
  std::string all;
  for (const auto& problem : report.problems) {
    all += format("{}:{} {}\n", problem.place.line, problem.place.column, to_string(problem));
  }
  for (const auto& notice : told_once(report)) all += format("* {}\n", notice);
  return all;
}

TEST(SettingsInputs, AreToldWhatComesOfThem) {
  for (const auto& input : inputs) {
    SCOPED_TRACE(input.what);
    EXPECT_EQ(told(input), input.told);
  }
}

}  // namespace
}  // namespace logquake
