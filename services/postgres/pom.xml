<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.chronik</groupId>
    <artifactId>chronik-parent</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>chronik-postgres</artifactId>
  <description>The read-only PostgreSQL port, through which psql and JDBC run SQL queries.</description>

  <dependencies>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-sql</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-handler</artifactId></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-testkit</artifactId><type>pom</type><scope>test</scope></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-security</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
