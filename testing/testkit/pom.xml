<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.chronik</groupId>
    <artifactId>chronik-parent</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>chronik-testkit</artifactId>
  <packaging>pom</packaging>
  <description>The test helpers of all modules of the node, for the tests of features.</description>

  <dependencies>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-host</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-network</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-quorum</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-partitions</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-server</artifactId><type>test-jar</type></dependency>
  </dependencies>
</project>
