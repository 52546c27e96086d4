<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.kubeone</groupId>
    <artifactId>kubeone-temporal</artifactId>
    <version>0.7.0</version>
  </parent>
  <artifactId>helm</artifactId>
  <description>Helm through its own library: templates and releases; no other module sees the library</description>

  <dependencies>
    <dependency>
      <groupId>dev.kubeone</groupId>
      <artifactId>catalog</artifactId>
    </dependency>
    <dependency>
      <groupId>com.marcnuri.helm-java</groupId>
      <artifactId>helm-java</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.kubeone</groupId>
      <artifactId>testing</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <!-- helm-java depends on the native library of the build machine. If there are several, PlatformLibrary selects one. -->
  <profiles>
    <profile>
      <!-- helm-java's own profile expects the architecture "arm64", which no Linux JVM reports. -->
      <id>linux-aarch64</id>
      <activation>
        <os>
          <name>linux</name>
          <arch>aarch64</arch>
        </os>
      </activation>
      <dependencies>
        <dependency>
          <groupId>com.marcnuri.helm-java</groupId>
          <artifactId>linux-arm64</artifactId>
          <version>${helm-java.version}</version>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <!-- For an archive that runs on other machines. Each library takes about 30 MB. -->
      <id>all-platforms</id>
      <dependencies>
        <dependency>
          <groupId>com.marcnuri.helm-java</groupId>
          <artifactId>linux-amd64</artifactId>
          <version>${helm-java.version}</version>
        </dependency>
        <dependency>
          <groupId>com.marcnuri.helm-java</groupId>
          <artifactId>linux-arm64</artifactId>
          <version>${helm-java.version}</version>
        </dependency>
        <dependency>
          <groupId>com.marcnuri.helm-java</groupId>
          <artifactId>darwin-amd64</artifactId>
          <version>${helm-java.version}</version>
        </dependency>
        <dependency>
          <groupId>com.marcnuri.helm-java</groupId>
          <artifactId>darwin-arm64</artifactId>
          <version>${helm-java.version}</version>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
