<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.chronik</groupId>
    <artifactId>chronik-parent</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>chronik-sql</artifactId>
  <description>SQL over topics, as a feature of the server. DuckDB runs in child processes.</description>

  <dependencies>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-base</artifactId></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-log</artifactId></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-replication</artifactId></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-metadata</artifactId></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-schemas</artifactId></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-admin</artifactId></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-api</artifactId></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-commands</artifactId></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-objectstore</artifactId></dependency>
    <dependency><groupId>org.jline</groupId><artifactId>jline-reader</artifactId></dependency>
    <dependency><groupId>org.jline</groupId><artifactId>jline-terminal-ffm</artifactId><scope>runtime</scope></dependency>
    <!-- The jars differ only in their native library. A child loads the one for its platform. -->
    <dependency><groupId>org.duckdb</groupId><artifactId>duckdb_jdbc</artifactId><classifier>linux_amd64</classifier></dependency>
    <dependency><groupId>org.duckdb</groupId><artifactId>duckdb_jdbc</artifactId><classifier>linux_arm64</classifier><scope>runtime</scope></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-admin</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-log</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-metadata</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-testkit</artifactId><type>pom</type><scope>test</scope></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-security</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-groups</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-transactions</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-tiers</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-registry</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-objectstore</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.trino.tpch</groupId><artifactId>tpch</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- Schemas in memory, for the tests of Iceberg tables. -->
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions><execution><id>test-jar</id><goals><goal>test-jar</goal></goals></execution></executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Only the jar for all platforms (80 MB) has the library for macOS, and only for ARM64. -->
    <profile>
      <id>macos</id>
      <activation><os><family>mac</family><arch>aarch64</arch></os></activation>
      <dependencies>
        <dependency><groupId>org.duckdb</groupId><artifactId>duckdb_jdbc</artifactId><scope>runtime</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
