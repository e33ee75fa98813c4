<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.chronik</groupId>
    <artifactId>chronik-parent</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>chronik-junit</artifactId>
  <description>A JUnit extension that runs a node for an application's tests.</description>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
  </properties>

  <dependencies>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-server</artifactId><optional>true</optional></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-groups</artifactId><optional>true</optional></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-transactions</artifactId><optional>true</optional></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-security</artifactId><optional>true</optional></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-registry</artifactId><optional>true</optional></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-links</artifactId><optional>true</optional></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-queues</artifactId><optional>true</optional></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-telemetry</artifactId><optional>true</optional></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-tiers</artifactId><optional>true</optional></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-sql</artifactId><optional>true</optional></dependency>
    <dependency><groupId>io.chronik</groupId><artifactId>chronik-postgres</artifactId><version>${project.version}</version><optional>true</optional></dependency>
    <dependency><groupId>org.springframework</groupId><artifactId>spring-core</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.springframework</groupId><artifactId>spring-beans</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.springframework</groupId><artifactId>spring-context</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.springframework</groupId><artifactId>spring-test</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.springframework.kafka</groupId><artifactId>spring-kafka-test</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId><version>${junit.version}</version><scope>provided</scope></dependency>
  </dependencies>

  <build>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <resource><directory>../../licenses</directory><targetPath>META-INF/licenses</targetPath></resource>
    </resources>
    <plugins>
      <!-- The node's libraries are nested in the jar, off the class path of the tests (docs/design/junit.md). -->
      <plugin>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <id>libraries-of-the-last-build</id>
            <phase>prepare-package</phase>
            <goals><goal>clean</goal></goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets><fileset><directory>${project.build.outputDirectory}/chronik-node</directory></fileset></filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>libraries</id>
            <phase>prepare-package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <excludeArtifactIds>netty-tcnative-boringssl-static</excludeArtifactIds>
              <outputDirectory>${project.build.outputDirectory}/chronik-node</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration><archive><compress>false</compress></archive></configuration>
      </plugin>
      <!-- The published pom has neither a parent nor dependencies: the jar is complete, and the tests bring JUnit. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <configuration>
          <flattenMode>oss</flattenMode>
          <pomElements><dependencies>remove</dependencies><profiles>remove</profiles></pomElements>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
