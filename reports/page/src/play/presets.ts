// The playground's own scenarios. Each is slow enough to watch.

import { playground as entries } from "korean";
import type { Bilingual } from "../data/block";
import type { Subject } from "../scene/picture";
import cdc from "./presets/cdc.toml";
import empty from "./presets/empty.toml";
import groups from "./presets/groups.toml";
import kraft from "./presets/kraft.toml";
import replication from "./presets/replication.toml";
import zones from "./presets/zones.toml";
import zookeeper from "./presets/zookeeper.toml";

export interface Preset {
  name: string;
  toml: string;
  subject: Subject;
  title: Bilingual;
  suggestion: Bilingual;
  /** By the path that --set takes. The first value is the scenario's own. */
  settings: Record<string, string[]>;
  /** For the console. */
  commands: string[];
}

const bilingual = (en: string): Bilingual => ({ en, ko: entries[en] ?? en });

const at = "--bootstrap-server localhost:9092";
const post = (name: string, config: Record<string, string>) =>
  `curl -X POST localhost:8083/connectors -H "Content-Type: application/json" -d '${JSON.stringify({
    name,
    config: {
      "connection.url": "jdbc:mysql://localhost:3306/mydb",
      "connection.user": "root",
      "connection.password": "test1357",
      ...config,
    },
  })}'`;

export const presets: Preset[] = [
  {
    name: "replication",
    toml: replication,
    subject: "replication",
    title: bilingual("Replication and acks"),
    suggestion: bilingual("Cut both links from the leader to the other brokers, wait for a ✓, then kill the leader."),
    settings: {
      "workload.0.properties/acks": ["1", "all", "0"],
      "cluster.properties/min.insync.replicas": ["2", "1", "3"],
      "cluster.properties/unclean.leader.election.enable": ["false", "true"],
    },
    commands: [`kafka-topics.sh ${at} --describe --topic orders`, `kafka-consumer-groups.sh ${at} --describe --group billing`],
  },
  {
    name: "zookeeper",
    toml: zookeeper,
    subject: "quorum",
    title: bilingual("A ZooKeeper quorum"),
    suggestion: bilingual("Select the leader, and split it off together with one follower. Which side goes on?"),
    settings: { "zookeeper.servers": ["5", "3", "4", "7"], "zookeeper.zoo_cfg/syncLimit": ["5", "2"] },
    commands: [],
  },
  {
    name: "kraft",
    toml: kraft,
    subject: "quorum",
    title: bilingual("A KRaft quorum"),
    suggestion: bilingual("Isolate the leading controller. Then kill a second one, and the leader of orders-0."),
    settings: { "cluster.controllers": ["3", "2", "5"] },
    commands: [`kafka-metadata-quorum.sh ${at} describe --status`],
  },
  {
    name: "zones",
    toml: zones,
    subject: "replication",
    title: bilingual("Two zones or three"),
    suggestion: bilingual("Select zone-1 and power it off. Do writes come back? Then try three zones."),
    settings: { "cluster.zones": ["2", "3"], "topic.0.properties/min.insync.replicas": ["2", "3"] },
    commands: [`kafka-topics.sh ${at} --describe --topic orders`],
  },
  {
    name: "groups",
    toml: groups,
    subject: "groups",
    title: bilingual("A consumer group"),
    suggestion: bilingual("Kill a consumer while it has striped records. Who reads them next, and when?"),
    settings: {
      "workload.1.members": ["3", "1", "2", "4"],
      "topic.0.partitions": ["3", "1", "2", "6"],
      "workload.1.properties/auto.commit.interval.ms": ["5000", "500"],
      "workload.1.processing": ["0s", "2s"],
    },
    commands: [
      `kafka-consumer-groups.sh ${at} --describe --group billing`,
      `kafka-console-consumer.sh ${at} --topic orders --from-beginning --max-messages 3`,
    ],
  },
  {
    name: "jdbc-and-cdc",
    toml: cdc,
    subject: "pipeline",
    title: bilingual("JDBC polling and Debezium"),
    suggestion: bilingual("Update an order with the button under the console. Which target table gets the change?"),
    settings: { "connector.0.json/mode": ["incrementing", "timestamp+incrementing", "bulk"] },
    commands: ["update orders set status = 'paid' where id = 1;", "delete from orders where id = 2;", "select * from copy.polled;"],
  },
  {
    name: "empty",
    toml: empty,
    subject: "pipeline",
    title: bilingual("An empty platform, for tutorials"),
    suggestion: bilingual("Paste a tutorial's commands into the console, or run those under it. The database's user is root, with the password test1357."),
    settings: {},
    commands: [
      "create database mydb; use mydb;",
      "create table users(id int auto_increment primary key, name varchar(20));",
      post("my-source", {
        "connector.class": "io.confluent.connect.jdbc.JdbcSourceConnector",
        mode: "incrementing",
        "incrementing.column.name": "id",
        "table.whitelist": "users",
        "topic.prefix": "my_topic_",
      }),
      post("my-sink", {
        "connector.class": "io.confluent.connect.jdbc.JdbcSinkConnector",
        "auto.create": "true",
        topics: "my_topic_users",
      }),
      "insert into users(name) values ('Ann');",
      "select * from my_topic_users;",
    ],
  },
];
