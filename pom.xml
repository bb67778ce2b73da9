<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.glomers</groupId>
    <artifactId>glomers-parent</artifactId>
    <version>1.0-SNAPSHOT</version>
    <relativePath>src/build/pom.xml</relativePath>
  </parent>
  <artifactId>glomers</artifactId>
  <name>Gossip Glomers</name>

  <properties>
    <!-- The last versions that run on JDK 17. The profile jdk-21 sets newer ones for later JDKs. -->
    <error-prone.version>2.42.0</error-prone.version>
    <nullaway.version>0.14.3</nullaway.version>
    <google-java-format.version>1.28.0</google-java-format.version>

    <jmh.version>1.37</jmh.version>
    <commonmark.version>0.33.0</commonmark.version>

    <!-- The quick suite ends before the optimizing compiler would pay off -->
    <test.jit>-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=128m</test.jit>
    <!-- The tests expect messages in English, and a stack in every exception -->
    <argLine>${test.jit} -XX:-OmitStackTraceInFastThrow --add-opens=java.base/java.util.concurrent=ALL-UNNAMED -Dfile.encoding=UTF-8 -Duser.language=en -Duser.country=US -Djqwik.database=target/jqwik-database -Djqwik.reporting.onlyfailures=true -Djqwik.tries.default=${property.tries} -Dsuite.long=${suite.long}</argLine>

    <!-- The quick suite leaves out the tests with this tag, runs one seed of each search, and tries
         few examples of each property. The profile long changes all three. -->
    <excluded-tag>long</excluded-tag>
    <excludedGroups>${excluded-tag}</excludedGroups>
    <suite.long>false</suite.long>
    <property.tries>10</property.tries>

    <!-- Continuous testing traces every method call, which makes a simulation slow. It therefore
         skips the tests that simulate most, as well as the integration tests. -->
    <quarkus.test.exclude-tags>long,slow</quarkus.test.exclude-tags>
    <quarkus.test.exclude-pattern>.*(IT|SimulationTest|[.](Broadcast|Durability|Faults|Heal|PlantedBugs|Processes)Test)</quarkus.test.exclude-pattern>

    <!-- The profile selected-tests changes these. Many tests provoke the application's warnings on
         purpose, so their output goes to the reports in target. -->
    <maven.test.redirectTestOutputToFile>true</maven.test.redirectTestOutputToFile>
    <test.parallel>true</test.parallel>
    <quarkus-test.phase>test</quarkus-test.phase>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-jackson</artifactId>
    </dependency>
    <dependency>
      <groupId>io.smallrye.config</groupId>
      <artifactId>smallrye-config</artifactId>
    </dependency>
    <dependency>
      <groupId>io.smallrye</groupId>
      <artifactId>jandex</artifactId>
    </dependency>
    <dependency>
      <groupId>org.ow2.asm</groupId>
      <artifactId>asm-tree</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>commons-io</groupId>
      <artifactId>commons-io</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jline</groupId>
      <artifactId>jline-terminal</artifactId>
      <version>3.29.0</version>
    </dependency>
    <dependency>
      <groupId>us.bpsm</groupId>
      <artifactId>edn-java</artifactId>
      <version>0.7.1</version>
    </dependency>
    <dependency>
      <groupId>org.graalvm.sdk</groupId>
      <artifactId>nativeimage</artifactId>
      <scope>provided</scope>
    </dependency>

    <dependency>
      <!-- This is Quarkus's current name for quarkus-junit5 -->
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-junit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <version>3.27.7</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-yaml</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Unlike Jackson, it resolves the anchors and merges of compose.yaml -->
      <groupId>org.yaml</groupId>
      <artifactId>snakeyaml</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik</artifactId>
      <version>1.9.3</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit5</artifactId>
      <version>1.5.0</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Parses the manual, so that tests can check its links, commands and code -->
      <groupId>org.commonmark</groupId>
      <artifactId>commonmark-ext-gfm-tables</artifactId>
      <version>${commonmark.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.commonmark</groupId>
      <artifactId>commonmark-ext-heading-anchor</artifactId>
      <version>${commonmark.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.openjdk.jmh</groupId>
      <artifactId>jmh-core</artifactId>
      <version>${jmh.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <resource>
        <directory>src/workbench/resources</directory>
      </resource>
    </resources>

    <plugins>
      <plugin>
        <!-- These are not ordinary resources, because dev mode ignores includes and targetPath -->
        <artifactId>maven-resources-plugin</artifactId>
        <version>3.4.0</version>
        <executions>
          <execution>
            <phase>process-resources</phase>
            <goals>
              <goal>copy-resources</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.build.outputDirectory}/dev/glomers</outputDirectory>
              <resources>
                <resource>
                  <directory>src/main/launcher</directory>
                  <targetPath>launcher</targetPath>
                </resource>
                <resource>
                  <!-- The launcher needs these for the run that builds the class data archive -->
                  <directory>config</directory>
                  <includes>application.properties,application-3d-broadcast.properties</includes>
                  <targetPath>launcher/config</targetPath>
                </resource>
                <resource>
                  <!-- A separate project inherits the official tests and the tuning of the textbook solutions -->
                  <directory>config</directory>
                  <includes>application.properties,application-?-*.properties,application-??-*.properties</includes>
                  <targetPath>parts</targetPath>
                </resource>
                <resource>
                  <!-- glomers check prints the tasks and hints of the course -->
                  <directory>src/docs</directory>
                  <includes>course.md,course/*.md</includes>
                  <targetPath>docs</targetPath>
                </resource>
                <resource>
                  <!-- glomers init gives the starters this project's Maven wrapper -->
                  <directory>${project.basedir}</directory>
                  <includes>mvnw,.mvn/wrapper/maven-wrapper.properties</includes>
                  <targetPath>starters/maven-wrapper</targetPath>
                </resource>
              </resources>
            </configuration>
          </execution>
        </executions>
      </plugin>

      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <annotationProcessorPaths>
            <path>
              <groupId>org.openjdk.jmh</groupId>
              <artifactId>jmh-generator-annprocess</artifactId>
              <version>${jmh.version}</version>
            </path>
          </annotationProcessorPaths>
        </configuration>
        <executions>
          <execution>
            <id>default-compile</id>
            <configuration>
              <proc>none</proc>
              <!-- The JVM otherwise generates classes for string concatenation while a node starts.
                   A compiler that does not know this option ignores it. -->
              <compilerArgument>-XDstringConcat=inline</compilerArgument>
            </configuration>
          </execution>
        </executions>
      </plugin>

      <plugin>
        <!-- A project that uses this library has an index too, and its jar must hold both -->
        <groupId>io.smallrye</groupId>
        <artifactId>jandex-maven-plugin</artifactId>
        <configuration>
          <indexName>glomers.idx</indexName>
        </configuration>
      </plugin>

      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <version>3.6.4</version>
        <configuration>
          <executable>sh</executable>
        </configuration>
        <executions>
          <execution>
            <id>version</id>
            <phase>process-classes</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <commandlineArgs>src/build/version.sh ${project.version} "${project.build.outputDirectory}"</commandlineArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>

      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <!-- CloneBuild compares this copy with the sources, to tell whether the build is current.
                 The classes go after an edit, because Maven would keep a class whose source was
                 saved during a build, or was replaced with an older file. -->
            <id>record-inputs</id>
            <configuration>
              <target xmlns:if="ant:if" combine.self="override">
                <condition property="edited">
                  <resourcecount when="greater" count="0">
                    <fileset dir="." includes="src/main/java/** src/workbench/java/**">
                      <different targetdir="target/sources"/>
                    </fileset>
                  </resourcecount>
                </condition>
                <delete if:set="edited" dir="target/classes"/>
                <delete dir="target/sources"/>
                <copy todir="target/sources" preservelastmodified="true">
                  <fileset dir="." includes="src/main/java/** src/main/resources/** src/workbench/java/**"/>
                </copy>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>list-quarkus-tests</id>
            <phase>process-test-classes</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <ant antfile="src/build/list-quarkus-tests.xml"/>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>package</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target xmlns:if="ant:if">
                <copy todir="target/quarkus-app/sources" preservelastmodified="true">
                  <fileset dir="target/sources"/>
                </copy>
                <!-- glomers init quarkus copies these files into a new project -->
                <copy file="target/${project.build.finalName}.jar" tofile="target/quarkus-app/library/glomers.jar"/>
                <zip destfile="target/quarkus-app/library/glomers-sources.jar">
                  <fileset dir="target/sources/src/main/java"/>
                  <!-- A user commits this jar, so of the workbench it has only the API for tests -->
                  <fileset dir="target/sources/src/workbench/java" includes="**/part/* **/simulation/* **/testing/* **/Anomaly.java **/CannotSimulateException.java"/>
                </zip>
                <copy file="pom.xml" tofile="target/quarkus-app/library/glomers.pom"/>
                <copy file="src/build/pom.xml" tofile="target/quarkus-app/library/glomers-parent.pom"/>
                <!-- An executable cannot load a project's beans, so PlainJvm runs the library -->
                <copy if:true="${quarkus.native.enabled}" todir="target/quarkus-app/library/dependencies" flatten="true">
                  <restrict>
                    <path refid="maven.runtime.classpath"/>
                    <name name="*.jar"/>
                  </restrict>
                </copy>
                <delete file="target/${project.build.finalName}.tar.gz"/>
                <!-- Without the class archive, which fits only this JDK and this path -->
                <tar destfile="target/${project.build.finalName}.tar.gz" compression="gzip" longfile="posix">
                  <tarfileset prefix="${project.build.finalName}" dir="target" filemode="755" includes="glomers nodes/* textbook/* quarkus-app/quarkus-run"/>
                  <tarfileset prefix="${project.build.finalName}" dir="target" includes="glomers.html quarkus-app/quarkus-run.jar quarkus-app/launcher/** quarkus-app/library/**"/>
                  <!-- The manual, and the files to which it links -->
                  <tarfileset prefix="${project.build.finalName}" dir="." includes="config/* README.md src/docs/** src/main/README.md src/main/java/** src/workbench/java/** src/main/resources/application.properties docker/sweep.yaml"/>
                </tar>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- A test that is skipped by @Requires leaves a file that is named after its tool -->
            <id>missing-tools</id>
            <phase>verify</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target xmlns:if="ant:if">
                <pathconvert property="missing" pathsep=", " setonempty="false">
                  <sort>
                    <fileset dir="target/missing-tools" erroronmissingdir="false"/>
                  </sort>
                  <flattenmapper/>
                </pathconvert>
                <echo if:set="missing" level="warning">Some tests were skipped. To run them, install ${missing}.</echo>
                <delete dir="target/missing-tools" quiet="true"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>

      <plugin>
        <artifactId>maven-install-plugin</artifactId>
        <version>3.2.0</version>
        <executions>
          <execution>
            <id>parent</id>
            <phase>install</phase>
            <goals>
              <goal>install-file</goal>
            </goals>
            <configuration>
              <file>src/build/pom.xml</file>
              <pomFile>src/build/pom.xml</pomFile>
            </configuration>
          </execution>
        </executions>
      </plugin>

      <plugin>
        <!-- The workbench, and the test helpers and planted bugs, have their own source directories -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <version>3.9.0</version>
        <executions>
          <execution>
            <!-- Failsafe excludes the tag only if it.test is unset, and so stays unexpanded here -->
            <id>selected-its</id>
            <goals>
              <goal>regex-property</goal>
            </goals>
            <configuration>
              <name>it.excluded-tag</name>
              <value>${excluded-tag}:${it.test}</value>
              <regex>(.*):\$\{it.test}|.+</regex>
              <replacement>$1</replacement>
            </configuration>
          </execution>
          <execution>
            <id>workbench</id>
            <goals>
              <goal>add-source</goal>
            </goals>
            <configuration>
              <sources>
                <source>src/workbench/java</source>
              </sources>
            </configuration>
          </execution>
          <execution>
            <goals>
              <goal>add-test-source</goal>
            </goals>
            <configuration>
              <sources>
                <source>src/fixtures/java</source>
              </sources>
            </configuration>
          </execution>
        </executions>
      </plugin>

      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- Tests must inherit neither the terminal's height nor an ASCII locale -->
          <excludedEnvironmentVariables>LINES,LC_ALL,LC_CTYPE</excludedEnvironmentVariables>
          <environmentVariables>
            <LANG>C.UTF-8</LANG>
          </environmentVariables>
        </configuration>
        <executions>
          <execution>
            <!-- Test classes run in parallel, with one thread for each core -->
            <id>default-test</id>
            <configuration>
              <excludes>**/*$*</excludes>
              <excludesFile>target/quarkus-tests/all</excludesFile>
              <systemPropertyVariables>
                <junit.jupiter.execution.parallel.enabled>${test.parallel}</junit.jupiter.execution.parallel.enabled>
                <junit.jupiter.execution.parallel.mode.classes.default>concurrent</junit.jupiter.execution.parallel.mode.classes.default>
              </systemPropertyVariables>
            </configuration>
          </execution>
          <execution>
            <!-- Tests that start Quarkus change the system properties, so they have their own JVM -->
            <id>quarkus-test</id>
            <phase>${quarkus-test.phase}</phase>
            <goals>
              <goal>test</goal>
            </goals>
            <configuration>
              <includesFile>target/quarkus-tests/to-run</includesFile>
            </configuration>
          </execution>
        </executions>
      </plugin>

      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <version>${surefire.version}</version>
        <configuration>
          <forkCount>2</forkCount>
          <excludedGroups>${it.excluded-tag}</excludedGroups>
          <excludedEnvironmentVariables>LINES,LC_ALL,LC_CTYPE</excludedEnvironmentVariables>
          <environmentVariables>
            <LANG>C.UTF-8</LANG>
          </environmentVariables>
          <!-- The longest class, QuarkusProjectIT, must start early, or one fork would idle at the end -->
          <runOrder>reversealphabetical</runOrder>
          <systemPropertyVariables>
            <java.util.logging.manager>org.jboss.logmanager.LogManager</java.util.logging.manager>
            <build.version>${project.version}</build.version>
            <build.maven>${maven.home}/bin/mvn</build.maven>
            <build.repository>${settings.localRepository}</build.repository>
          </systemPropertyVariables>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
          </execution>
        </executions>
      </plugin>

      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.11.0</version>
        <configuration>
          <java>
            <includes>src/*/java/**/*.java,src/workbench/resources/**/quarkus/**/*.java</includes>
            <googleJavaFormat>
              <version>${google-java-format.version}</version>
            </googleJavaFormat>
          </java>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- These tools use javac's internals, so a new JDK needs new versions of them, and those need
         JDK 21. CI checks the sources with both sets, so both formatters must accept them. -->
    <profile>
      <id>jdk-21</id>
      <activation>
        <jdk>[21,)</jdk>
      </activation>
      <properties>
        <error-prone.version>2.54.0</error-prone.version>
        <nullaway.version>0.14.4</nullaway.version>
        <google-java-format.version>1.36.1</google-java-format.version>
      </properties>
    </profile>

    <!-- -Plong adds the tests with the tag "long", and gives every search more seeds -->
    <profile>
      <id>long</id>
      <properties>
        <excluded-tag/>
        <suite.long>true</suite.long>
        <property.tries>100</property.tries>
        <!-- As in the launcher, the optimizing compiler inlines little, so that it takes less time -->
        <test.jit>-XX:FreqInlineSize=80 -XX:InlineSmallCode=800 -XX:+UseParallelGC</test.jit>
      </properties>
    </profile>

    <!-- -Plong -Dexhaustive runs all seeds and all cases of each matrix. The class Suite reads the
         property too. -->
    <profile>
      <id>exhaustive</id>
      <activation>
        <property>
          <name>exhaustive</name>
          <value>true</value>
        </property>
      </activation>
      <properties>
        <property.tries>300</property.tries>
      </properties>
    </profile>

    <!-- .ci/lint runs this profile, which compiles everything with Error Prone, into a directory of
         its own. That takes several times as long as javac alone, so it is no step of the build. -->
    <profile>
      <id>lint</id>
      <properties>
        <!-- A framework sets the fields with these annotations, so NullAway needs no initializer -->
        <injected>picocli.CommandLine.Mixin,picocli.CommandLine.Option,picocli.CommandLine.Parameters,picocli.CommandLine.ParentCommand,picocli.CommandLine.Spec,jakarta.inject.Inject,org.eclipse.microprofile.config.inject.ConfigProperty</injected>
        <!-- All of Error Prone's default checks are on -->
        <errorprone>-Xplugin:ErrorProne -XepOpt:NullAway:AnnotatedPackages=dev.glomers,org.acme -XepOpt:NullAway:ExcludedFieldAnnotations=${injected}</errorprone>
      </properties>
      <build>
        <directory>${project.basedir}/target/lint/java</directory>
        <plugins>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <proc>none</proc>
              <compilerArgs>
                <!-- Any warning of Error Prone or javac is a failure. The lint categories are listed
                     one by one, so that a category of a future JDK cannot break the build. -->
                <arg>-Werror</arg>
                <arg>-Xlint:cast,dep-ann,deprecation,divzero,empty,fallthrough,finally,overloads,overrides,rawtypes,removal,static,text-blocks,try,unchecked,varargs,-options</arg>
                <!-- Makes JDKs before 22 read type annotations from class files -->
                <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
              </compilerArgs>
              <annotationProcessorPaths>
                <path>
                  <groupId>com.google.errorprone</groupId>
                  <artifactId>error_prone_core</artifactId>
                  <version>${error-prone.version}</version>
                </path>
                <path>
                  <groupId>com.uber.nullaway</groupId>
                  <artifactId>nullaway</artifactId>
                  <version>${nullaway.version}</version>
                </path>
              </annotationProcessorPaths>
            </configuration>
            <executions>
              <execution>
                <!-- Proves that src/main needs nothing of src/workbench, which is compiled later -->
                <id>main-alone</id>
                <phase>process-sources</phase>
                <goals>
                  <goal>compile</goal>
                </goals>
                <configuration>
                  <compileSourceRoots>
                    <root>${project.basedir}/src/main/java</root>
                  </compileSourceRoots>
                  <outputDirectory>${project.build.directory}/main-alone</outputDirectory>
                  <compilerArgs combine.self="override"/>
                </configuration>
              </execution>
              <execution>
                <id>default-compile</id>
                <configuration>
                  <compilerArgs combine.children="append">
                    <arg>${errorprone} -Xep:NullAway:ERROR</arg>
                  </compilerArgs>
                </configuration>
              </execution>
              <execution>
                <!-- NullAway also checks these sources, which need the libraries of the tests -->
                <id>other-sources</id>
                <phase>process-classes</phase>
                <goals>
                  <goal>testCompile</goal>
                </goals>
                <configuration>
                  <compileSourceRoots>
                    <root>${project.basedir}/src/browser/java</root>
                    <root>${project.basedir}/src/workbench/resources/dev/glomers/starters/quarkus/src</root>
                  </compileSourceRoots>
                  <compilerArgs combine.children="append">
                    <arg>${errorprone} -Xep:NullAway:ERROR</arg>
                  </compilerArgs>
                </configuration>
              </execution>
              <execution>
                <id>default-testCompile</id>
                <configuration>
                  <compilerArgs combine.children="append">
                    <arg>${errorprone} -Xep:NullAway:OFF</arg>
                  </compilerArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- -Dtest overrides the patterns of both executions of Surefire. Only the first one runs
         then, with all tags, and with the settings that Quarkus needs. -->
    <profile>
      <id>selected-tests</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <excludedGroups/>
        <quarkus-test.phase>none</quarkus-test.phase>
        <maven.test.redirectTestOutputToFile>false</maven.test.redirectTestOutputToFile>
        <test.parallel>false</test.parallel>
        <!-- Quarkus keeps a test profile's system properties set until its JVM ends -->
        <reuseForks>false</reuseForks>
      </properties>
    </profile>

    <!-- -Dpage also builds target/glomers.html, the visualizer with the simulator inside. verify then tests
         it in Chromium or Chrome, or with -Dbrowser=firefox in Firefox. -->
    <profile>
      <id>page</id>
      <activation>
        <property>
          <name>page</name>
        </property>
      </activation>
      <properties>
        <teavm.version>0.16.0</teavm.version>
        <playwright.version>1.64.0</playwright.version>
        <!-- Its sources are compiled with the tests, so that TeaVM stays out of the application -->
        <maven.test.skip>false</maven.test.skip>
      </properties>
      <dependencies>
        <dependency>
          <groupId>org.teavm</groupId>
          <artifactId>teavm-classlib</artifactId>
          <version>${teavm.version}</version>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.teavm</groupId>
          <artifactId>teavm-tooling</artifactId>
          <version>${teavm.version}</version>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>com.microsoft.playwright</groupId>
          <artifactId>playwright</artifactId>
          <version>${playwright.version}</version>
          <scope>test</scope>
        </dependency>
      </dependencies>
      <build>
        <testResources>
          <testResource>
            <directory>src/test/resources</directory>
          </testResource>
          <testResource>
            <directory>src/browser/resources</directory>
          </testResource>
        </testResources>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>build-helper-maven-plugin</artifactId>
            <executions>
              <execution>
                <configuration>
                  <sources combine.children="append">
                    <source>src/browser/java</source>
                    <source>src/browser-test/java</source>
                  </sources>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>page</id>
                <phase>prepare-package</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${java.home}/bin/java</executable>
                  <classpathScope>test</classpathScope>
                  <commandlineArgs>-classpath %classpath dev.glomers.browser.build.BuildPage</commandlineArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- Measures start-up, memory and throughput of whole nodes, the cost of a disk, and the codec:
         ./mvnw -Pbenchmark verify. -Dbaseline=<launcher> also measures another node, such as
         Maelstrom's Go echo. -->
    <profile>
      <id>benchmark</id>
      <properties>
        <skipTests>true</skipTests>
        <skipITs>true</skipITs>
        <baseline/>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>benchmark</id>
                <phase>verify</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>java</executable>
                  <classpathScope>test</classpathScope>
                  <commandlineArgs>-classpath %classpath dev.glomers.benchmark.Benchmarks target/nodes/1-echo ${baseline}</commandlineArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- Checks whether tests notice changes to the code: ./mvnw -Pmutation test. -Dmutate selects
         the classes to change, and -Dkill the tests that must notice. The report is in
         target/pit-reports. All packages together take hours. -->
    <profile>
      <id>mutation</id>
      <properties>
        <maven.test.skip.exec>true</maven.test.skip.exec>
        <mutate>dev.glomers.protocol.*,dev.glomers.runtime.*,dev.glomers.gossip.*,dev.glomers.challenge.*,dev.glomers.workload.*</mutate>
        <kill>${mutate}</kill>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.pitest</groupId>
            <artifactId>pitest-maven</artifactId>
            <version>1.30.2</version>
            <dependencies>
              <dependency>
                <groupId>org.pitest</groupId>
                <artifactId>pitest-junit5-plugin</artifactId>
                <version>1.2.3</version>
              </dependency>
            </dependencies>
            <executions>
              <execution>
                <phase>test</phase>
                <goals>
                  <goal>mutationCoverage</goal>
                </goals>
              </execution>
            </executions>
            <configuration>
              <targetClasses>${mutate}</targetClasses>
              <targetTests>${kill}</targetTests>
              <timestampedReports>false</timestampedReports>
              <outputFormats>HTML,XML</outputFormats>
              <argLine>${argLine}</argLine>
              <verbosity>QUIET</verbosity>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
