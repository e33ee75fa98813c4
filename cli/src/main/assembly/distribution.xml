<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 https://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <!-- What a user unpacks: bin/chronik works wherever the directory is put, with any Java from 25 on. -->
  <id>distribution</id>
  <includeBaseDirectory>true</includeBaseDirectory>
  <baseDirectory>chronik-${project.version}</baseDirectory>
  <dependencySets>
    <dependencySet>
      <outputDirectory>lib</outputDirectory>
      <scope>runtime</scope>
      <useProjectArtifact>true</useProjectArtifact>
      <excludes><exclude>info.picocli:picocli</exclude><exclude>org.bouncycastle:*</exclude></excludes>
    </dependencySet>
  </dependencySets>
  <fileSets>
    <fileSet><directory>${renewed.directory}</directory><outputDirectory>lib</outputDirectory><fileMode>0644</fileMode></fileSet>
    <!-- The class archive and the completion scripts of the directory: not there yet while that is made. -->
    <fileSet><directory>${distribution.directory}/lib</directory><includes><include>*.aot</include><include>*.version</include></includes><outputDirectory>lib</outputDirectory><fileMode>0644</fileMode></fileSet>
    <fileSet><directory>${distribution.directory}/share</directory><outputDirectory>share</outputDirectory><fileMode>0644</fileMode></fileSet>
  </fileSets>
  <files>
    <file><source>${project.basedir}/../chronik</source><outputDirectory>bin</outputDirectory><fileMode>0755</fileMode></file>
    <file><source>${project.basedir}/../conf/server.properties</source><outputDirectory>conf</outputDirectory></file>
    <file><source>${project.basedir}/../LICENSE</source></file>
    <file><source>${project.basedir}/../README.md</source></file>
  </files>
</assembly>
