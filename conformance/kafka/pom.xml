<?xml version="1.0" encoding="UTF-8"?>
<!-- The published jars of the broker that `record` runs; ZooKeeper comes with 3.7.0. -->
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>logquake</groupId>
  <artifactId>kafka-conformance</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <properties>
    <kafka>3.7.0</kafka>
  </properties>
  <dependencies>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka_2.13</artifactId>
      <version>${kafka}</version>
    </dependency>
  </dependencies>
</project>
