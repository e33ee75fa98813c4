<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.chronik</groupId>
    <artifactId>chronik-parent</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>chronik-http</artifactId>
  <description>The HTTP server, its routes and logins.</description>

  <dependencies>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-network</artifactId></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-protocol</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-codec-http</artifactId></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-host</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-network</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
</project>
