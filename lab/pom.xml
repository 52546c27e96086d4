<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.kubeone</groupId>
    <artifactId>kubeone-temporal</artifactId>
    <version>0.7.0</version>
  </parent>
  <artifactId>lab</artifactId>
  <description>Real test hosts, faults, benchmarks and the end-to-end tests</description>

  <dependencies>
    <dependency>
      <groupId>dev.kubeone</groupId>
      <artifactId>distribution</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <!-- The tests run the programs; the module is built before this one for their sake. -->
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <!-- "lab compare" renders components as a worker does. -->
      <groupId>dev.kubeone</groupId>
      <artifactId>steps</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.kubeone</groupId>
      <artifactId>helm</artifactId>
    </dependency>
    <dependency>
      <!-- For tests of single steps; the programs are run from the distribution. -->
      <groupId>dev.kubeone</groupId>
      <artifactId>activities</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- AddingAnOperationTest compiles a scratch copy across all modules. -->
      <groupId>dev.kubeone</groupId>
      <artifactId>client-cli</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>ch.qos.logback</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>dev.kubeone</groupId>
      <artifactId>steps</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Tests of pages change a record, and its builder with it. -->
      <groupId>io.soabase.record-builder</groupId>
      <artifactId>record-builder-processor</artifactId>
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
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <systemPropertyVariables combine.children="append">
            <!-- Their locks decide which run side by side: see OnLabHosts. -->
            <junit.jupiter.execution.parallel.enabled>true</junit.jupiter.execution.parallel.enabled>
            <junit.jupiter.execution.parallel.config.fixed.parallelism>8</junit.jupiter.execution.parallel.config.fixed.parallelism>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <!-- This module is built last. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>test-summary</id>
            <goals>
              <goal>java</goal>
            </goals>
            <phase>post-integration-test</phase>
            <configuration>
              <mainClass>dev.kubeone.testing.TestSummary</mainClass>
              <classpathScope>test</classpathScope>
              <arguments>
                <argument>${test.log}</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
