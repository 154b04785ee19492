<configuration>
  <appender name="stdout" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{1}: %msg%n</pattern>
    </encoder>
  </appender>
  <!-- Each request has a page of messages. -->
  <logger name="org.apache" level="WARN"/>
  <logger name="software.amazon" level="WARN"/>
  <logger name="org.gaul" level="WARN"/>
  <root level="DEBUG">
    <appender-ref ref="stdout"/>
  </root>
</configuration>
