<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.kubepods</groupId>
    <artifactId>kubepods-exporter-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>kubepods-dashboards</artifactId>
  <name>kubepods-dashboards</name>
  <description>Generates the dashboards for Grafana, and the alerting rules. Not part of the jar.</description>

  <properties>
    <unit.tests.forks>1</unit.tests.forks><!-- a second JVM would take longer to start than the tests do -->
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.kubepods</groupId>
      <artifactId>kubepods-diagnosis</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>

    <dependency>
      <groupId>io.kubepods</groupId>
      <artifactId>kubepods-testing</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
