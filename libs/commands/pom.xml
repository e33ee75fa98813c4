<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.chronik</groupId>
    <artifactId>chronik-parent</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>chronik-commands</artifactId>
  <description>What the commands of the CLI share: connection options, tables and the terminal.</description>

  <dependencies>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-admin</artifactId></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-tls</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-host</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
</project>
