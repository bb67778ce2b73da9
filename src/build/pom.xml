<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>dev.glomers</groupId>
  <artifactId>glomers-parent</artifactId>
  <version>1.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <description>Builds target/glomers and target/nodes/, here and in a project of one's own.</description>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <maven.compiler.release>17</maven.compiler.release>
    <maven.compiler.parameters>true</maven.compiler.parameters>

    <quarkus.version>3.33.2.1</quarkus.version>
    <!-- Newer than the patch release that Quarkus brings, which has published vulnerabilities -->
    <jackson.version>2.21.10</jackson.version>
    <surefire.version>3.6.1</surefire.version>

    <quarkus.native.enabled>false</quarkus.native.enabled>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>com.fasterxml.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.quarkus.platform</groupId>
        <artifactId>quarkus-bom</artifactId>
        <version>${quarkus.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>dev.glomers</groupId>
        <artifactId>glomers</artifactId>
        <version>${project.parent.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.15.0</version>
      </plugin>

      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>${surefire.version}</version>
        <configuration>
          <!-- @QuarkusTest and @QuarkusMainTest need these properties -->
          <systemPropertyVariables>
            <java.util.logging.manager>org.jboss.logmanager.LogManager</java.util.logging.manager>
            <maven.home>${maven.home}</maven.home>
          </systemPropertyVariables>
        </configuration>
      </plugin>

      <plugin>
        <!-- An index of the classes, to find them by type. It does not have the usual name, because
             Quarkus leaves that file out of its jar. -->
        <groupId>io.smallrye</groupId>
        <artifactId>jandex-maven-plugin</artifactId>
        <version>3.5.3</version>
        <configuration>
          <indexName>glomers-project.idx</indexName>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>jandex</goal>
            </goals>
          </execution>
        </executions>
      </plugin>

      <plugin>
        <groupId>io.quarkus.platform</groupId>
        <artifactId>quarkus-maven-plugin</artifactId>
        <version>${quarkus.version}</version>
        <extensions>true</extensions>
        <configuration>
          <!-- quarkus:dev recompiles with these arguments -->
          <compilerArgs>
            <arg>-parameters</arg>
          </compilerArgs>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>build</goal>
              <goal>generate-code</goal>
              <goal>generate-code-tests</goal>
            </goals>
          </execution>
        </executions>
      </plugin>

      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <version>3.2.0</version>
        <executions>
          <execution>
            <!-- Glomers compares this copy with the project, to tell whether the build is current.
                 The classes go, because Maven would keep one whose source was saved meanwhile. -->
            <id>record-inputs</id>
            <phase>validate</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <delete dir="target/inputs"/>
                <delete dir="target/classes"/>
                <copy todir="target/inputs">
                  <fileset dir="." includes="pom.xml src/main/** config/**"/>
                </copy>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- Otherwise a jar could hide behind an older executable -->
            <id>remove-earlier-build</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <delete dir="target/quarkus-app"/>
                <delete dir="target/nodes"/>
                <delete dir="target/textbook"/>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- In the same phase as Quarkus's build, and after it -->
            <id>launchers</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target xmlns:unless="ant:unless">
                <copy todir="target/quarkus-app">
                  <globmapper from="dev/glomers/*" to="*"/>
                  <javaresource classpathref="maven.runtime.classpath" name="dev/glomers/launcher/glomers"/>
                  <javaresource classpathref="maven.runtime.classpath" name="dev/glomers/launcher/launchers.sh"/>
                  <javaresource classpathref="maven.runtime.classpath" name="dev/glomers/launcher/cache.sh"/>
                  <javaresource classpathref="maven.runtime.classpath" name="dev/glomers/launcher/jdk.sh"/>
                  <javaresource classpathref="maven.runtime.classpath" name="dev/glomers/launcher/train.sh"/>
                  <javaresource classpathref="maven.runtime.classpath" name="dev/glomers/launcher/training.jsonl"/>
                  <javaresource classpathref="maven.runtime.classpath" name="dev/glomers/launcher/config/application.properties"/>
                  <javaresource classpathref="maven.runtime.classpath" name="dev/glomers/launcher/config/application-3d-broadcast.properties"/>
                  <javaresource classpathref="maven.runtime.classpath" name="dev/glomers/launcher/jvm.options"/>
                </copy>
                <exec executable="sh" dir="target" outputproperty="said" resultproperty="status">
                  <arg value="quarkus-app/launcher/launchers.sh"/>
                </exec>
                <fail message="${said}">
                  <condition>
                    <isfailure code="${status}"/>
                  </condition>
                </fail>
                <echo unless:blank="${said}" level="warning" message="${said}"/>
                <move file="target/inputs" tofile="target/quarkus-app/inputs" failonerror="false" quiet="true"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- ./mvnw package -Dquickly builds the same, but neither compiles nor runs tests -->
    <profile>
      <id>quickly</id>
      <activation>
        <property>
          <name>quickly</name>
        </property>
      </activation>
      <properties>
        <maven.test.skip>true</maven.test.skip>
        <skipTests>true</skipTests>
        <skipITs>true</skipITs>
      </properties>
    </profile>

    <!-- -Dnative builds an executable instead of the jar.
         Without GraalVM add -Dquarkus.native.container-build=true. -->
    <profile>
      <id>native</id>
      <activation>
        <property>
          <name>native</name>
        </property>
      </activation>
      <properties>
        <quarkus.native.enabled>true</quarkus.native.enabled>
        <quarkus.package.jar.enabled>false</quarkus.package.jar.enabled>
      </properties>
    </profile>
  </profiles>
</project>
