<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.chronik</groupId>
    <artifactId>chronik-parent</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>chronik-api</artifactId>
  <description>What an optional service can use of a node.</description>

  <dependencies>
    <!-- Only for the type ClusterStore. A node without the feature tiers needs no S3 client. -->
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-objectstore</artifactId><optional>true</optional></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-replication</artifactId></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-metadata</artifactId></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-http</artifactId></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-tls</artifactId></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-core</artifactId></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-host</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
</project>
