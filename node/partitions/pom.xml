<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.chronik</groupId>
    <artifactId>chronik-parent</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>chronik-partitions</artifactId>
  <description>A node's replicas: produce, fetch, replication, repair and leases.</description>

  <dependencies>
    <!-- Only for the type ClusterStore. A node without the feature tiers needs no S3 client. -->
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-objectstore</artifactId><optional>true</optional></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-quorum</artifactId></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-api</artifactId></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-coordinators</artifactId></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-log</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-host</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-network</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-quorum</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>test-jar</id>
            <goals><goal>test-jar</goal></goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
