  # Connect to localhost:%4$s from this machine, or to chronik-%1$s:19092 from other services. Console: http://localhost:%5$s
  chronik-%1$s:
    image: %2$s
    ports: ["127.0.0.1:%4$s:9092", "127.0.0.1:%5$s:8080"]
    volumes: ["chronik-%1$s:/var/lib/kafka/data"]
    environment:
      KAFKA_NODE_ID: "%1$s"
      KAFKA_CONTROLLER_QUORUM_VOTERS: "%3$s"
      KAFKA_LISTENERS: "HOST://:9092,SERVICES://:19092,CONTROLLER://:9093"
      KAFKA_ADVERTISED_LISTENERS: "HOST://localhost:%4$s,SERVICES://chronik-%1$s:19092"
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: "HOST:PLAINTEXT,SERVICES:PLAINTEXT,CONTROLLER:PLAINTEXT"
