<?xml version="1.0" encoding="UTF-8"?>
<!-- The published jars of Kafka Connect and Debezium that `record` asks. -->
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>logquake</groupId>
  <artifactId>cdc-conformance</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <dependencies>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>connect-runtime</artifactId>
      <version>3.7.0</version>
    </dependency>
    <dependency>
      <groupId>io.debezium</groupId>
      <artifactId>debezium-connector-mariadb</artifactId>
      <version>2.7.0.Final</version>
    </dependency>
    <dependency>
      <groupId>io.debezium</groupId>
      <artifactId>debezium-connector-jdbc</artifactId>
      <version>2.7.0.Final</version>
    </dependency>
  </dependencies>
</project>
