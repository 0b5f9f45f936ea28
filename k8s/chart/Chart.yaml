apiVersion: v2
name: floodgate
description: A flash-sale platform that can prove it sold every unit once. You bring Postgres, RabbitMQ and Redis.
type: application
# `npm run release` sets both versions.
version: 2.0.0
appVersion: 2.0.0
# The pods pause before they stop, with an action that older versions lack.
kubeVersion: '>=1.30.0-0'
keywords: [flash-sale, e-commerce, waiting-room]
