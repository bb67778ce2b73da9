<?xml version="1.0" encoding="UTF-8"?>
<!-- Lists the test classes that start Quarkus, so that Surefire can give them a JVM of their own. -->
<project>
  <property name="sources" location="src/test/java"/>

  <!-- Quarkus builds the application for each of its test classes that JUnit loads, even if a tag
       excludes the class. These classes are therefore selected by the text of their sources. -->
  <selector id="starts-quarkus">
    <containsregexp expression="^(@.*)?@[\w.]*Quarkus(Main)?Test\b"/>
  </selector>

  <pathconvert property="tests.quarkus" pathsep="${line.separator}">
    <fileset dir="${sources}" erroronmissingdir="false">
      <selector refid="starts-quarkus"/>
    </fileset>
    <map from="${sources}/" to=""/>
  </pathconvert>

  <pathconvert property="tests.quarkus-to-run" pathsep="${line.separator}">
    <fileset dir="${sources}" erroronmissingdir="false">
      <selector refid="starts-quarkus"/>
      <not>
        <containsregexp expression='^@Tag\("\Q${excludedGroups}\E"\)'/>
      </not>
    </fileset>
    <map from="${sources}/" to=""/>
  </pathconvert>

  <mkdir dir="target/quarkus-tests"/>
  <echo file="target/quarkus-tests/all" message="${tests.quarkus}"/>
  <echo file="target/quarkus-tests/to-run" message="${tests.quarkus-to-run}"/>
</project>
