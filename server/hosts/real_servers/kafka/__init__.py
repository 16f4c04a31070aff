"""Real Kafka: `jars` finds it, `driver` runs it, and `protocol` talks to it."""
