<!-- Maven's settings for the Dockerfile's argument MAVEN_MIRROR. -->
<settings>
  <mirrors>
    <mirror>
      <id>mirror</id>
      <mirrorOf>*</mirrorOf>
      <url>${env.MAVEN_MIRROR}</url>
    </mirror>
  </mirrors>
</settings>
