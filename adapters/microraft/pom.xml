<?xml version="1.0" encoding="UTF-8"?>
<!-- Maven has no lock file, so this file names every library, also the transitive ones, and every plugin that build.sh runs. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>raftsim</groupId>
  <artifactId>microraft-adapter</artifactId>
  <version>0.6.0</version>

  <properties>
    <microraft.version>0.9</microraft.version>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
      <version>1.7.36</version>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-jdk14</artifactId>
      <version>1.7.36</version>
    </dependency>
    <dependency>
      <groupId>com.google.code.findbugs</groupId>
      <artifactId>jsr305</artifactId>
      <version>3.0.2</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>com.github.spotbugs</groupId>
      <artifactId>spotbugs-annotations</artifactId>
      <version>4.10.5</version>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <profiles>
    <!-- For a checkout, build.sh instead copies the library's sources into src/library. -->
    <profile>
      <id>release</id>
      <activation>
        <file>
          <missing>src/library</missing>
        </file>
      </activation>
      <dependencies>
        <dependency>
          <groupId>io.microraft</groupId>
          <artifactId>microraft</artifactId>
          <version>${microraft.version}</version>
        </dependency>
      </dependencies>
    </profile>
  </profiles>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <!-- Concatenation through invokedynamic would slow down each start of the JVM. -->
          <compilerArgument>-XDstringConcat=inline</compilerArgument>
          <compileSourceRoots>
            <root>${project.basedir}/src/main/java</root>
            <root>${project.basedir}/src/library</root>
            <root>${project.basedir}/../../sdk/java/src/main/java</root>
          </compileSourceRoots>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
        <configuration>
          <includeScope>runtime</includeScope>
          <outputDirectory>target/lib</outputDirectory>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
