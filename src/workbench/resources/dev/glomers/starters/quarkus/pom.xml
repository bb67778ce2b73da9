<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <!-- The parent configures Quarkus, and makes a launcher in target/nodes for each part -->
  <parent>
    <groupId>dev.glomers</groupId>
    <artifactId>glomers-parent</artifactId>
    <version>LIBRARY_VERSION</version>
    <relativePath>.mvn/repository/dev/glomers/glomers-parent/LIBRARY_VERSION/glomers-parent-LIBRARY_VERSION.pom</relativePath>
  </parent>

  <groupId>org.acme</groupId>
  <artifactId>my-nodes</artifactId>
  <version>1.0.0-SNAPSHOT</version>

  <properties>
    <!-- The version of Java's language and API. Virtual threads, for example, need 21. -->
    <maven.compiler.release>17</maven.compiler.release>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.glomers</groupId>
      <artifactId>glomers</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-junit</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <!-- Glomers is in no public repository, so this project carries a copy of it. Commit that copy.
       The command "glomers init" has an option that upgrades it. -->
  <repositories>
    <repository>
      <id>bundled-glomers</id>
      <url>file://${project.basedir}/.mvn/repository</url>
    </repository>
  </repositories>
</project>
