<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>com.example</groupId>
  <artifactId>project</artifactId>
  <version>1</version>
  <dependencies>
    <dependency>
      <groupId>podstripe</groupId>
      <artifactId>podstripe</artifactId>
      <version>${podstripe.version}</version>
    </dependency>
  </dependencies>
</project>
