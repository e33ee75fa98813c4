<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.chronik</groupId>
    <artifactId>chronik-parent</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>chronik-simulator</artifactId>
  <description>A cluster under one seed: the real owners, simulated disks, network, consensus and time. Tests only.</description>

  <properties>
    <test.jvm.args>@src/test/jvm.args</test.jvm.args>
  </properties>

  <dependencies>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-base</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-log</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-log</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-replication</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-replication</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-metadata</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-metadata</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-coordinators</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-coordinators</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-server</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-testkit</artifactId><type>pom</type><scope>test</scope></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-groups</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-transactions</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-links</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-queues</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-queues</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-objectstore</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-objectstore</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-tiers</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-tiers</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-groups</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-transactions</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <compilerArgs combine.children="append">
            <!-- There are only tests: the compiler is given a directory of classes that nothing makes. -->
            <arg>-Xlint:-path</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration><skipIfEmpty>true</skipIfEmpty></configuration>
      </plugin>
    </plugins>
  </build>
</project>
