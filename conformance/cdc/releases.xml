<?xml version="1.0" encoding="UTF-8"?>
<!-- The published jars of one Debezium release, for `record-releases`. -->
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>logquake</groupId>
  <artifactId>debezium-release</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <dependencies>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>connect-runtime</artifactId>
      <version>4.3.1</version>
    </dependency>
    <dependency>
      <groupId>io.debezium</groupId>
      <artifactId>debezium-connector-postgres</artifactId>
      <version>${debezium}</version>
    </dependency>
    <dependency>
      <groupId>io.debezium</groupId>
      <artifactId>debezium-connector-mysql</artifactId>
      <version>${debezium}</version>
    </dependency>
  </dependencies>
</project>
