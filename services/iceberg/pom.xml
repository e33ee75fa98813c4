<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.chronik</groupId>
    <artifactId>chronik-parent</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>chronik-iceberg</artifactId>
  <description>Topics as Iceberg tables, written with the decoders and the DuckDB of the SQL module.</description>

  <dependencies>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-log</artifactId></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-sql</artifactId></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-objectstore</artifactId></dependency>
    <dependency><groupId>org.apache.iceberg</groupId><artifactId>iceberg-api</artifactId></dependency>
    <dependency><groupId>org.apache.iceberg</groupId><artifactId>iceberg-core</artifactId></dependency>
    <dependency><groupId>org.apache.parquet</groupId><artifactId>parquet-format-structures</artifactId></dependency>
    <dependency><groupId>org.immutables</groupId><artifactId>value-annotations</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-sql</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-admin</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-log</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-metadata</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-objectstore</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-testkit</artifactId><type>pom</type><scope>test</scope></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-security</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-groups</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-transactions</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-tiers</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-registry</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
