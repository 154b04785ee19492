<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.evenkeel</groupId>
    <artifactId>evenkeel-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>evenkeel-archive</artifactId>
  <packaging>pom</packaging>
  <name>Evenkeel: the archive to install</name>
  <description>target/evenkeel-VERSION.tar.gz and .zip, only in the profile archive.</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.install.skip>true</maven.install.skip>
    <archive.directory>${maven.multiModuleProjectDirectory}/target</archive.directory>
    <!-- Has the text of all licences that SPDX names. -->
    <cyclonedx-core.version>13.5.0</cyclonedx-core.version>
  </properties>

  <!-- The versions in lib/, which are newer than those that Hadoop and Delta Lake declare. -->
  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>com.fasterxml.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson2.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <!-- Everything in lib/, for the bill of materials and the licences. -->
  <dependencies>
    <dependency>
      <groupId>io.evenkeel</groupId>
      <artifactId>evenkeel-examples</artifactId>
    </dependency>
    <dependency>
      <groupId>io.evenkeel</groupId>
      <artifactId>evenkeel-io-parquet</artifactId>
    </dependency>
    <dependency>
      <groupId>io.evenkeel</groupId>
      <artifactId>evenkeel-io-hadoop</artifactId>
    </dependency>
    <dependency>
      <groupId>io.evenkeel</groupId>
      <artifactId>evenkeel-io-kafka</artifactId>
    </dependency>
    <dependency>
      <groupId>io.evenkeel</groupId>
      <artifactId>evenkeel-io-iceberg</artifactId>
    </dependency>
    <dependency>
      <groupId>io.evenkeel</groupId>
      <artifactId>evenkeel-io-delta</artifactId>
    </dependency>
    <dependency>
      <groupId>io.evenkeel</groupId>
      <artifactId>evenkeel-io-avro</artifactId>
    </dependency>
    <dependency>
      <groupId>io.evenkeel</groupId>
      <artifactId>evenkeel-packages</artifactId>
    </dependency>
    <dependency>
      <groupId>io.evenkeel</groupId>
      <artifactId>evenkeel-spark-runner</artifactId>
    </dependency>
    <dependency>
      <groupId>io.evenkeel</groupId>
      <artifactId>evenkeel-executors</artifactId>
    </dependency>
    <!-- For Spark's own jobs: in spark/. -->
    <dependency>
      <groupId>io.evenkeel</groupId>
      <artifactId>evenkeel-spark</artifactId>
      <version>${project.version}</version>
    </dependency>
    <!-- The artifacts that programs depend on, for repository/. -->
    <dependency>
      <groupId>io.evenkeel</groupId>
      <artifactId>evenkeel</artifactId>
      <version>${project.version}</version>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>licences-in-jars</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>unpack-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <excludeGroupIds>io.evenkeel</excludeGroupIds>
              <includes>LICENSE*,NOTICE*,THIRD-PARTY*,META-INF/*LICENSE*,META-INF/*NOTICE*</includes>
              <useSubDirectoryPerArtifact>true</useSubDirectoryPerArtifact>
              <outputDirectory>${project.build.directory}/licences</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <id>licences-by-name</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>unpack</goal>
            </goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>org.cyclonedx</groupId>
                  <artifactId>cyclonedx-core-java</artifactId>
                  <version>${cyclonedx-core.version}</version>
                  <includes>licenses/0BSD.txt,licenses/Apache-2.0.txt,licenses/BSD-2-Clause.txt,licenses/BSD-3-Clause.txt,licenses/EPL-2.0.txt,licenses/MIT.txt,licenses/MIT-0.txt</includes>
                  <outputDirectory>${project.build.directory}/named</outputDirectory>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
          <execution>
            <id>spark</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeArtifactIds>evenkeel-spark</includeArtifactIds>
              <outputDirectory>${project.build.directory}/spark</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <id>repository</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <includeGroupIds>io.evenkeel</includeGroupIds>
              <excludeArtifactIds>evenkeel-examples,evenkeel-packages,evenkeel-spark-runner,evenkeel-spark</excludeArtifactIds>
              <useRepositoryLayout>true</useRepositoryLayout>
              <useBaseVersion>true</useBaseVersion>
              <copyPom>true</copyPom>
              <outputDirectory>${project.build.directory}/repository</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.cyclonedx</groupId>
        <artifactId>cyclonedx-maven-plugin</artifactId>
        <version>2.9.3</version>
        <executions>
          <execution>
            <id>bill-of-materials</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>makeBom</goal>
            </goals>
            <configuration>
              <projectType>application</projectType>
              <skipNotDeployed>false</skipNotDeployed>
              <includeProvidedScope>false</includeProvidedScope>
              <outputFormat>json</outputFormat>
              <outputName>evenkeel.cdx</outputName>
              <skipAttach>true</skipAttach>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-assembly-plugin</artifactId>
        <version>3.8.0</version>
        <executions>
          <execution>
            <id>archive</id>
            <phase>package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <descriptors>
                <descriptor>archive.xml</descriptor>
              </descriptors>
              <finalName>evenkeel-${project.version}</finalName>
              <appendAssemblyId>false</appendAssemblyId>
              <attach>false</attach>
              <outputDirectory>${archive.directory}</outputDirectory>
              <tarLongFileMode>posix</tarLongFileMode>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <version>3.2.0</version>
        <executions>
          <execution>
            <id>what-the-command-line-says</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <path id="distribution">
                  <fileset dir="${project.basedir}/../target/dist/lib" includes="**/*.jar"/>
                </path>
                <java classname="io.evenkeel.internal.launcher.Launcher" classpathref="distribution" fork="true"
                      failonerror="true" output="${project.build.directory}/evenkeel.1" logError="true">
                  <arg value="manual"/>
                </java>
                <java classname="io.evenkeel.internal.launcher.Launcher" classpathref="distribution" fork="true"
                      failonerror="true" output="${project.build.directory}/evenkeel.completion" logError="true">
                  <arg value="completion"/>
                </java>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- Adds the parent POM, the BOM, the source and Javadoc jars, and the checksums that Maven verifies. -->
            <id>complete-repository</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <property name="group" location="${project.build.directory}/repository/io/evenkeel"/>
                <property name="built" location="${project.build.directory}" relative="true" basedir="${project.basedir}"/>
                <copy file="${project.basedir}/../../pom.xml" overwrite="true"
                      tofile="${group}/evenkeel-parent/${project.version}/evenkeel-parent-${project.version}.pom"/>
                <copy file="${project.basedir}/../../scheduler/bom/pom.xml" overwrite="true"
                      tofile="${group}/evenkeel-bom/${project.version}/evenkeel-bom-${project.version}.pom"/>
                <copy todir="${group}" overwrite="true">
                  <fileset dir="${project.basedir}/../.." includes="*/${built}/*.jar,*/*/${built}/*.jar">
                    <present targetdir="${group}">
                      <regexpmapper from="([^/]+)-\Q${project.version}\E-(sources|javadoc)\.jar" handledirsep="true"
                                    to="\1/${project.version}/\1-${project.version}.jar"/>
                    </present>
                  </fileset>
                  <regexpmapper from="([^/]+)-\Q${project.version}\E-(sources|javadoc)\.jar" handledirsep="true"
                                to="\1/${project.version}/\0"/>
                </copy>
                <checksum algorithm="SHA-1" fileext=".sha1" forceoverwrite="true">
                  <fileset dir="${group}" includes="**/*.jar,**/*.pom"/>
                </checksum>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- sha256sum -c target/evenkeel-VERSION.tar.gz.sha256 -->
            <id>checksums</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <checksum algorithm="SHA-256" fileext=".sha256" pattern="{0}  {1}" forceoverwrite="true">
                  <fileset dir="${archive.directory}" includes="evenkeel-${project.version}.tar.gz,evenkeel-${project.version}.zip"/>
                </checksum>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
