# Debezium copies shop.orders through Kafka into a warehouse. This is the input of `logquake init`
# in the README and in docs/your-pipeline.md; logquake reads it and starts no container.
x-kafka: &kafka
  KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
  KAFKA_DEFAULT_REPLICATION_FACTOR: 3
  KAFKA_MIN_INSYNC_REPLICAS: 1

services:
  zookeeper:
    image: confluentinc/cp-zookeeper:7.7.0
    environment:
      ZOOKEEPER_CLIENT_PORT: 2181
  kafka-1:
    image: confluentinc/cp-kafka:7.7.0
    environment:
      <<: *kafka
      KAFKA_BROKER_ID: 1
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-1:9092
  kafka-2:
    image: confluentinc/cp-kafka:7.7.0
    environment:
      <<: *kafka
      KAFKA_BROKER_ID: 2
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-2:9092
  kafka-3:
    image: confluentinc/cp-kafka:7.7.0
    environment:
      <<: *kafka
      KAFKA_BROKER_ID: 3
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-3:9092
  connect:
    image: debezium/connect:2.7.0.Final
    environment:
      BOOTSTRAP_SERVERS: kafka-1:9092,kafka-2:9092,kafka-3:9092
      GROUP_ID: connect
      CONFIG_STORAGE_TOPIC: connect-configs
      OFFSET_STORAGE_TOPIC: connect-offsets
      STATUS_STORAGE_TOPIC: connect-status
      CONNECT_CONFIG_STORAGE_REPLICATION_FACTOR: 3
      CONNECT_OFFSET_STORAGE_REPLICATION_FACTOR: 3
      CONNECT_STATUS_STORAGE_REPLICATION_FACTOR: 3
  mariadb:
    image: mariadb:10.11
    command: --log-bin=binlog --binlog-format=ROW --server-id=1
    environment:
      MARIADB_ROOT_PASSWORD: example-password
      MARIADB_DATABASE: shop
    volumes:
      - ./schema.sql:/docker-entrypoint-initdb.d/schema.sql
  warehouse:
    image: mariadb:10.11
    environment:
      MARIADB_ROOT_PASSWORD: example-password
      MARIADB_DATABASE: warehouse
