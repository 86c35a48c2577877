<Configuration>
  <Appenders>
    <Console name="console"/>
    <Async name="async" bufferSize="16"><AppenderRef ref="console"/></Async>
  </Appenders>
  <Loggers><Root level="info"><AppenderRef ref="async"/></Root></Loggers>
</Configuration>
