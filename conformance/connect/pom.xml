<?xml version="1.0" encoding="UTF-8"?>
<!-- The published jars of Kafka Connect and Avro that `record` asks. -->
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>logquake</groupId>
  <artifactId>connect-conformance</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <dependencies>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>connect-runtime</artifactId>
      <version>3.7.0</version>
    </dependency>
    <dependency>
      <groupId>org.apache.avro</groupId>
      <artifactId>avro</artifactId>
      <version>1.11.3</version>
    </dependency>
  </dependencies>
</project>
