<configuration>
  <!-- Standard output belongs to the job. -->
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <!-- A pattern encoder that redacts credentials in URLs. -->
    <encoder class="io.evenkeel.examples.RedactingEncoder">
      <pattern>%d{HH:mm:ss} %-5level %logger{1}: %msg%n</pattern>
    </encoder>
  </appender>
  <!-- That there is no native code of Hadoop's, at each start. -->
  <logger name="org.apache.hadoop.util.NativeCodeLoader" level="ERROR"/>
  <!-- Files of Maven repositories that have no checksums. -->
  <logger name="org.eclipse.aether" level="ERROR"/>
  <!-- That a Delta table has no checkpoint yet. -->
  <logger name="io.delta.kernel.internal.snapshot.SnapshotManager" level="ERROR"/>
  <!-- That a version of a Delta table has no checksum file, which is optional. -->
  <logger name="io.delta.kernel.internal.checksum.ChecksumReader" level="ERROR"/>
  <!-- That a commit to a Delta table is retried, and that two commits have the same time. -->
  <logger name="io.delta.kernel.internal.TransactionImpl" level="ERROR"/>
  <logger name="io.delta.kernel.internal.DeltaHistoryManager" level="ERROR"/>
  <root level="WARN">
    <appender-ref ref="stderr"/>
  </root>
</configuration>
