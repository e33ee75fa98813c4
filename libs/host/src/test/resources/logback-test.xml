<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %logger{0} %msg %kvp%n%ex</pattern></encoder>
  </appender>
  <logger name="io.chronik" level="INFO"/>
  <!-- Its tests provoke these lines, by the thousand. -->
  <logger name="io.chronik.net" level="OFF"/>
  <root level="WARN"><appender-ref ref="console"/></root>
</configuration>
