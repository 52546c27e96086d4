<configuration>
  <conversionRule conversionWord="thrown" class="dev.kubeone.worker.FailuresInLog"/>
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} %msg [%X{WorkflowId}%X{ActivityType}]%n%thrown</pattern>
    </encoder>
  </appender>
  <logger name="net.schmizz" level="off"/>
  <logger name="com.hierynomus" level="off"/>
  <logger name="io.fabric8" level="warn"/>
  <logger name="io.fabric8.kubernetes.client.dsl.internal.VersionUsageUtils" level="error"/>
  <!-- A watch fails whenever its API server restarts. The step reports the same failure, and retries. -->
  <logger name="io.fabric8.kubernetes.client.informers.impl.cache.Reflector" level="off"/>
  <logger name="io.grpc" level="warn"/>
  <logger name="io.temporal.serviceclient.WorkflowServiceStubsImpl" level="warn"/>
  <root level="info">
    <appender-ref ref="stderr"/>
  </root>
</configuration>
