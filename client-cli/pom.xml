<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.kubeone</groupId>
    <artifactId>kubeone-temporal</artifactId>
    <version>0.7.0</version>
  </parent>
  <artifactId>client-cli</artifactId>
  <description>kubeone-client: parse, start or ask, print</description>

  <properties>
    <test.jit>${jit.for.crypto}</test.jit>
    <!-- Commands wait for retries and timers most of the time. -->
    <test.classesAtOnce>3</test.classesAtOnce>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.kubeone</groupId>
      <artifactId>client</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-toml</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.temporal</groupId>
      <artifactId>temporal-testing</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.kubeone</groupId>
      <artifactId>testing</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
        <filtering>true</filtering>
      </resource>
      <resource>
        <!-- What `init` writes; the examples of the docs and no copy of them. -->
        <directory>../docs/examples/terraform</directory>
        <targetPath>dev/kubeone/client/scaffold/terraform</targetPath>
        <filtering>false</filtering>
        <includes>
          <include>*/*.tf</include>
          <include>*/*.tftpl</include>
          <include>*/*.tfvars</include>
          <include>*/README.md</include>
        </includes>
      </resource>
    </resources>
  </build>
</project>
