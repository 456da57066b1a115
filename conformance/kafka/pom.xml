<?xml version="1.0" encoding="UTF-8"?>
<!-- The published jars of the broker that `record` runs; ZooKeeper comes along. -->
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>logquake</groupId>
  <artifactId>kafka-conformance</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <dependencies>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka_2.13</artifactId>
      <version>3.7.0</version>
    </dependency>
  </dependencies>
</project>
