<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.kubepods</groupId>
    <artifactId>kubepods-exporter-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>kubepods-lab</artifactId>
  <name>kubepods-lab</name>
  <description>Tests with a real kernel, cluster, Prometheus and browser, and the exam. Not part of the jar.</description>

  <properties>
    <packaged.jar>${project.parent.basedir}/agent/target/kubepods-exporter.jar</packaged.jar>
    <unit.tests.forks>1</unit.tests.forks><!-- the replay has threads of its own -->
    <!-- The module has only tests. -->
    <maven.install.skip>true</maven.install.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.kubepods</groupId>
      <artifactId>kubepods-exporter</artifactId>
      <version>${project.version}</version>
      <type>pom</type><!-- the shaded jar would bring each class a second time -->
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.kubepods</groupId>
      <artifactId>kubepods-core</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.kubepods</groupId>
      <artifactId>kubepods-diagnosis</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.kubepods</groupId>
      <artifactId>kubepods-agent</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.kubepods</groupId>
      <artifactId>kubepods-plugin</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.kubepods</groupId>
      <artifactId>kubepods-testing</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.kubepods</groupId>
      <artifactId>kubepods-dashboards</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.tukaani</groupId>
      <artifactId>xz</artifactId>
      <version>1.13</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <skipIfEmpty>true</skipIfEmpty>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <failIfNoTests>${packaged.tests.required}</failIfNoTests>
          <failIfNoSpecifiedTests>${packaged.tests.required}</failIfNoSpecifiedTests>
          <systemPropertyVariables>
            <!-- Live tests wait for kernels and clusters. -->
            <junit.jupiter.execution.timeout.default>30 m</junit.jupiter.execution.timeout.default>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
