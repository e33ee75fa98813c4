<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.chronik</groupId>
    <artifactId>chronik-parent</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>chronik-kubernetes</artifactId>
  <description>Restarts and removes the pods of the Helm chart when that is safe, as a feature of the server.</description>

  <dependencies>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-base</artifactId></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-metadata</artifactId></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-admin</artifactId></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-server</artifactId></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-testkit</artifactId><type>pom</type><scope>test</scope></dependency>
  </dependencies>
</project>
