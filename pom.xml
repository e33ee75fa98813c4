<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.chronik</groupId>
  <artifactId>chronik-parent</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Chronik</name>
  <description>A durable, Kafka-wire-compatible event log: one process per node, fsync before every acknowledgement.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <modules>
    <!-- First: it takes long, and needs none of the others. -->
    <module>.ci/lint</module>
    <module>base</module>
    <module>log</module>
    <module>replication</module>
    <module>metadata</module>
    <module>coordinators</module>
    <module>schemas</module>
    <module>admin</module>
    <module>objectstore</module>
    <module>server</module>
    <module>groups</module>
    <module>transactions</module>
    <module>security</module>
    <module>registry</module>
    <module>links</module>
    <module>queues</module>
    <module>telemetry</module>
    <module>tiers</module>
    <module>console</module>
    <module>junit</module>
    <module>simulator</module>
    <module>cli</module>
    <module>integration-tests</module>
    <module>bench</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-11-01T00:00:00Z</project.build.outputTimestamp>

    <kafka.version>4.4.0</kafka.version>
    <netty.version>4.2.18.Final</netty.version>
    <tcnative.version>2.0.84.Final</tcnative.version>
    <bouncycastle.version>1.82</bouncycastle.version>
    <slf4j.version>2.0.20</slf4j.version>
    <logback.version>1.6.6</logback.version>
    <jackson.version>2.21.7</jackson.version>
    <jose4j.version>0.9.6</jose4j.version>
    <picocli.version>4.7.7</picocli.version>
    <prometheus.version>1.10.0</prometheus.version>
    <jspecify.version>1.0.1</jspecify.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <jmh.version>1.37</jmh.version>
    <junit.version>6.1.3</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <aws.version>2.59.7</aws.version>
    <awaitility.version>4.3.0</awaitility.version>
    <archunit.version>1.5.0</archunit.version>
    <errorprone.version>2.52.0</errorprone.version>
    <nullaway.version>0.14.3</nullaway.version>
    <!-- JVM flags for tests, which are over before the optimizing compiler has paid for itself. -->
    <test.jvm.args>-XX:+EnableDynamicAgentLoading -Xshare:auto -XX:TieredStopAtLevel=1</test.jvm.args>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.chronik</groupId><artifactId>chronik-base</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.chronik</groupId><artifactId>chronik-log</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.chronik</groupId><artifactId>chronik-log</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.chronik</groupId><artifactId>chronik-replication</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.chronik</groupId><artifactId>chronik-metadata</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.chronik</groupId><artifactId>chronik-coordinators</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.chronik</groupId><artifactId>chronik-coordinators</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.chronik</groupId><artifactId>chronik-server</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.chronik</groupId><artifactId>chronik-server</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.chronik</groupId><artifactId>chronik-groups</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.chronik</groupId><artifactId>chronik-groups</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.chronik</groupId><artifactId>chronik-transactions</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.chronik</groupId><artifactId>chronik-transactions</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.chronik</groupId><artifactId>chronik-security</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.chronik</groupId><artifactId>chronik-schemas</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.chronik</groupId><artifactId>chronik-registry</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.chronik</groupId><artifactId>chronik-links</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.chronik</groupId><artifactId>chronik-queues</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.chronik</groupId><artifactId>chronik-queues</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.chronik</groupId><artifactId>chronik-telemetry</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.chronik</groupId><artifactId>chronik-objectstore</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.chronik</groupId><artifactId>chronik-objectstore</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.chronik</groupId><artifactId>chronik-tiers</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.chronik</groupId><artifactId>chronik-tiers</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.chronik</groupId><artifactId>chronik-admin</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.chronik</groupId><artifactId>chronik-console</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.chronik</groupId><artifactId>chronik-junit</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.chronik</groupId><artifactId>chronik-cli</artifactId><version>${project.version}</version></dependency>
      <!-- Their versions are in the paths of `Assets`, too. -->
      <dependency><groupId>org.webjars.npm</groupId><artifactId>preact</artifactId><version>10.27.2</version></dependency>
      <dependency><groupId>org.webjars.npm</groupId><artifactId>uplot</artifactId><version>1.6.30</version></dependency>

      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-raft</artifactId><version>${kafka.version}</version></dependency>
      <dependency>
        <groupId>org.apache.kafka</groupId><artifactId>kafka-server-common</artifactId><version>${kafka.version}</version>
        <!-- Only Kafka's own command-line tools use it. -->
        <exclusions>
          <exclusion><groupId>net.sf.jopt-simple</groupId><artifactId>jopt-simple</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.apache.kafka</groupId><artifactId>kafka-storage</artifactId><version>${kafka.version}</version>
        <!-- Only Kafka's tiered storage uses these. -->
        <exclusions>
          <exclusion><groupId>org.apache.kafka</groupId><artifactId>kafka-storage-api</artifactId></exclusion>
          <exclusion><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-metadata</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-group-coordinator</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-group-coordinator-api</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-coordinator-common</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-share-coordinator</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-transaction-coordinator</artifactId><version>${kafka.version}</version></dependency>
      <!-- The patterns of ListTransactions, as Kafka reads them; comes with its coordinators at run time anyway. -->
      <dependency><groupId>com.google.re2j</groupId><artifactId>re2j</artifactId><version>1.8</version></dependency>
      <!-- In the constructor of Kafka's group metrics; comes with its modules at run time anyway. -->
      <dependency><groupId>com.yammer.metrics</groupId><artifactId>metrics-core</artifactId><version>2.2.0</version></dependency>
      <dependency><groupId>org.pcollections</groupId><artifactId>pcollections</artifactId><version>4.0.2</version></dependency>

      <dependency><groupId>io.netty</groupId><artifactId>netty-handler</artifactId><version>${netty.version}</version></dependency>
      <dependency>
        <groupId>io.netty</groupId><artifactId>netty-codec-http</artifactId><version>${netty.version}</version>
        <!-- Netty's HTTP compression is not used. -->
        <exclusions>
          <exclusion><groupId>io.netty</groupId><artifactId>netty-codec-compression</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId><version>${netty.version}</version><classifier>linux-x86_64</classifier></dependency>
      <dependency><groupId>io.netty</groupId><artifactId>netty-transport-classes-epoll</artifactId><version>${netty.version}</version></dependency>
      <dependency><groupId>io.netty</groupId><artifactId>netty-tcnative-classes</artifactId><version>${tcnative.version}</version></dependency>
      <dependency>
        <groupId>io.netty</groupId><artifactId>netty-tcnative-boringssl-static</artifactId><version>${tcnative.version}</version><classifier>linux-x86_64</classifier>
        <!-- Each of these would bring the libraries of all other platforms (ADR 0073). -->
        <exclusions>
          <exclusion><groupId>io.netty</groupId><artifactId>netty-tcnative-boringssl-static</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>io.netty</groupId><artifactId>netty-tcnative-boringssl-static</artifactId><version>${tcnative.version}</version><classifier>linux-aarch_64</classifier>
        <exclusions>
          <exclusion><groupId>io.netty</groupId><artifactId>netty-tcnative-boringssl-static</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>${logback.version}</version></dependency>
      <!-- The major version that Kafka's libraries need (ADR 0071). -->
      <dependency><groupId>com.fasterxml.jackson</groupId><artifactId>jackson-bom</artifactId><version>${jackson.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.bitbucket.b_c</groupId><artifactId>jose4j</artifactId><version>${jose4j.version}</version></dependency>
      <dependency>
        <groupId>org.apache.avro</groupId><artifactId>avro</artifactId><version>1.12.2</version>
        <!-- Only Avro's container files use these. -->
        <exclusions>
          <exclusion><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>com.squareup.wire</groupId><artifactId>wire-schema-jvm</artifactId><version>7.2.2</version>
        <!-- Kotlin's annotations are not needed at run time, and only Wire's code generators use the others. -->
        <exclusions>
          <exclusion><groupId>org.jetbrains</groupId><artifactId>annotations</artifactId></exclusion>
          <exclusion><groupId>com.google.guava</groupId><artifactId>guava</artifactId></exclusion>
          <exclusion><groupId>com.palantir.javapoet</groupId><artifactId>javapoet</artifactId></exclusion>
          <exclusion><groupId>com.squareup</groupId><artifactId>javapoet</artifactId></exclusion>
          <exclusion><groupId>com.squareup</groupId><artifactId>kotlinpoet-jvm</artifactId></exclusion>
          <exclusion><groupId>com.squareup</groupId><artifactId>kotlinpoet</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId><version>4.36.2</version></dependency>
      <dependency>
        <groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><version>2.0.8</version>
        <!-- Schemas and payloads are never YAML. -->
        <exclusions>
          <exclusion><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId></exclusion>
        </exclusions>
      </dependency>
      <!-- Requests go through the JDK's HttpURLConnection (ADR 0100). -->
      <dependency>
        <groupId>software.amazon.awssdk</groupId><artifactId>s3</artifactId><version>${aws.version}</version>
        <exclusions>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache-client</artifactId></exclusion>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache5-client</artifactId></exclusion>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>software.amazon.awssdk</groupId><artifactId>sts</artifactId><version>${aws.version}</version>
        <exclusions>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache-client</artifactId></exclusion>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache5-client</artifactId></exclusion>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>software.amazon.awssdk</groupId><artifactId>url-connection-client</artifactId><version>${aws.version}</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-core</artifactId><version>${prometheus.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-instrumentation-jvm</artifactId><version>${prometheus.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-textformats</artifactId><version>${prometheus.version}</version></dependency>
      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>${jspecify.version}</version></dependency>
      <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId><version>${hdrhistogram.version}</version></dependency>

      <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><version>${junit.version}</version></dependency>
      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version></dependency>
      <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><version>${awaitility.version}</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><version>${archunit.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-resources-plugin</artifactId><version>3.4.0</version></plugin>
        <plugin><artifactId>maven-install-plugin</artifactId><version>3.1.4</version></plugin>
        <plugin><artifactId>maven-jar-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-dependency-plugin</artifactId><version>3.9.0</version></plugin>
        <plugin><artifactId>maven-assembly-plugin</artifactId><version>3.8.0</version></plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId><version>3.6.4</version></plugin>
        <plugin>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.6.1</version>
          <configuration>
            <argLine>${test.jvm.args}</argLine>
            <trimStackTrace>false</trimStackTrace>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <!-- Finds a JDK 25 in the usual places, whatever `java` Maven itself runs on. -->
      <plugin>
        <artifactId>maven-toolchains-plugin</artifactId>
        <version>3.2.0</version>
        <executions>
          <execution>
            <!-- Maven prints the id when there is no such JDK: it says what to do. -->
            <id>Chronik needs a JDK 25 or newer: install one (apt-get install openjdk-25-jdk, sdk install java 25-tem, or https://adoptium.net) or set JAVA_HOME to it</id>
            <goals><goal>select-jdk-toolchain</goal></goals>
            <configuration><version>[25,)</version></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.7.0</version>
        <executions>
          <execution>
            <id>rules</id>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireMavenVersion><version>3.8.7</version></requireMavenVersion>
                <bannedDependencies>
                  <excludes>
                    <exclude>org.apache.kafka:kafka_2.13:*:*:compile</exclude>
                    <exclude>org.scala-lang:*:*:*:compile</exclude>
                    <exclude>org.apache.kafka:kafka-server:*:*:compile</exclude>
                  </excludes>
                  <message>Chronik ships neither Kafka's broker nor Scala.</message>
                </bannedDependencies>
                <bannedDependencies>
                  <excludes><exclude>tools.jackson*</exclude></excludes>
                  <message>Chronik ships Jackson 2 only (ADR 0071).</message>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <showWarnings>true</showWarnings>
          <compilerArgs>
            <arg>-Xlint:all,-processing</arg>
            <arg>-Werror</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin><artifactId>maven-surefire-plugin</artifactId></plugin>
    </plugins>
  </build>

  <profiles>
    <!-- What a node runs and nothing else, for ./chronik: no tests, not even their libraries where Maven lets us. -->
    <profile>
      <id>product</id>
      <build>
        <plugins>
          <plugin><artifactId>maven-compiler-plugin</artifactId><executions><execution><id>default-testCompile</id><phase>none</phase></execution></executions></plugin>
          <plugin><artifactId>maven-resources-plugin</artifactId><executions><execution><id>default-testResources</id><phase>none</phase></execution></executions></plugin>
          <plugin><artifactId>maven-surefire-plugin</artifactId><executions><execution><id>default-test</id><phase>none</phase></execution></executions></plugin>
          <plugin><artifactId>maven-jar-plugin</artifactId><executions><execution><id>test-jar</id><phase>none</phase></execution></executions></plugin>
        </plugins>
      </build>
    </profile>
    <!-- The formatter parses Java 25 with the JDK that Maven runs on; ./check runs Maven on JDK 25. -->
    <profile>
      <id>format</id>
      <activation><jdk>[25,)</jdk></activation>
      <build>
        <plugins>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <version>3.11.0</version>
            <configuration>
              <java>
                <palantirJavaFormat><version>2.103.0</version></palantirJavaFormat>
                <removeUnusedImports/>
                <trimTrailingWhitespace/>
                <endWithNewline/>
              </java>
            </configuration>
            <executions>
              <execution><goals><goal>check</goal></goals><phase>validate</phase></execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
