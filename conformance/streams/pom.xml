<?xml version="1.0" encoding="UTF-8"?>
<!-- The published jars of Kafka Streams that `record` asks. -->
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>logquake</groupId>
  <artifactId>streams-conformance</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <dependencies>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-streams-test-utils</artifactId>
      <version>3.7.0</version>
    </dependency>
  </dependencies>
</project>
