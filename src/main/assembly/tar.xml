<?xml version="1.0" encoding="UTF-8"?>
<!-- plumb for a machine without Maven: the launcher, the jar with its libraries, and the playbooks of the cluster. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
          xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 https://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>tar</id>
  <formats>
    <format>tar.gz</format>
  </formats>
  <baseDirectory>plumb-${project.version}</baseDirectory>
  <fileSets>
    <fileSet>
      <directory>${project.build.directory}</directory>
      <outputDirectory/>
      <includes>
        <include>plumb-${project.version}.jar</include>
      </includes>
    </fileSet>
    <fileSet>
      <directory>${project.build.directory}/lib</directory>
      <outputDirectory>lib</outputDirectory>
    </fileSet>
    <fileSet>
      <directory>${project.basedir}</directory>
      <outputDirectory/>
      <includes>
        <include>README.md</include>
        <include>CHANGELOG.md</include>
        <include>LICENSE</include>
        <include>SECURITY.md</include>
        <include>docs/**</include>
        <include>examples/**</include>
        <include>playbooks/**</include>
        <include>templates/**</include>
        <include>inventory/**</include>
        <include>lab/**</include>
      </includes>
      <!-- What runs leave in a checkout. -->
      <excludes>
        <exclude>**/.plumb/**</exclude>
        <exclude>**/__pycache__/**</exclude>
        <exclude>**/target/**</exclude>
      </excludes>
    </fileSet>
  </fileSets>
  <files>
    <file>
      <source>${project.basedir}/plumb</source>
      <fileMode>0755</fileMode>
    </file>
    <file>
      <source>${project.basedir}/plumb-playbook</source>
      <fileMode>0755</fileMode>
    </file>
  </files>
</assembly>
