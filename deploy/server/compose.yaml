# Production on one server: docs/operate/one-server.md. The setup copies this file, and each update replaces it.
# Your settings belong in .env, and your changes of this file in compose.override.yaml.
# The memory limits are ceilings. The proxy's relies on the other containers not all reaching theirs at once.
name: floodgate-server

x-server: &server
  restart: unless-stopped
  # This driver deletes old lines. Docker's default would fill the disk.
  logging: { driver: local }
  security_opt: ['no-new-privileges:true']
  networks: [inside]
x-locked: &locked
  <<: *server
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
x-check: &check { interval: 10s, timeout: 5s, start_period: 120s, retries: 6 }
x-app: &app
  <<: *locked
  image: ${FLOODGATE_IMAGE:?run the setup first}
  env_file: [.env]
  # More than the ten seconds within which a service drains or gives up.
  stop_grace_period: 30s
  networks: [inside, outside]
  healthcheck: { <<: *check, test: [CMD, node, health.mjs, readyz] }
# These have priority over .env, so no setting there can end the production mode.
x-environment: &environment
  NODE_ENV: production
  SEMI_SPACE_MB: '16'
  INTERNAL_HOST: 0.0.0.0
  INTERNAL_PORT: '9464'
x-with-broker: &with-broker
  <<: *environment
  AMQP_URL_FILE: /run/secrets/AMQP_URL
  FALLBACK_URLS: promotion=http://promotion:9464,seckill=http://seckill:9464,order=http://order:9464,fulfilment=http://fulfilment:9464,notification=http://notification:9464
x-healthy: &healthy { condition: service_healthy }

services:
  proxy:
    <<: *locked
    image: nginx:1.30.9-alpine
    entrypoint: [sh, /etc/proxy/start.sh]
    # The number of connections follows from this limit, which the setup adjusts to the server's memory.
    mem_limit: 1856m
    # If the server runs out of memory, losing a worker of the proxy does the least harm: its pages simply reconnect.
    oom_score_adj: 500
    # Its first process reads the key as root, and starts the workers as another user.
    cap_add: [NET_BIND_SERVICE, CHOWN, SETUID, SETGID, KILL]
    networks: [front, public]
    # IPv4 only: Docker would hide all clients with IPv6 behind one address, and they would share its rate limit.
    ports: ['0.0.0.0:80:80', '0.0.0.0:443:443']
    volumes:
      - ./config/proxy:/etc/proxy:ro
      - certificates:/data:ro
      - proxy-cache:/var/cache/nginx
      - backup-metrics:/metrics:ro
    environment:
      SHOP_HOST: ${SHOP_HOST}
    healthcheck: { <<: *check, test: [CMD, wget, -q, -O, '-', 'http://127.0.0.1:9180/ready'] }

  certificates:
    <<: *locked
    image: caddy:2.11.9-alpine
    command: [caddy, run, --config, /etc/caddy/Caddyfile]
    mem_limit: 48m
    # The image's program has this capability, and does not start without it.
    cap_add: [NET_BIND_SERVICE]
    tmpfs: [/tmp, /config]
    networks: [public]
    volumes: ['./config/certificates:/etc/caddy:ro', 'certificates:/data']
    environment:
      SHOP_HOST: ${SHOP_HOST}
      OWNER_MAIL: ${OWNER_MAIL}
      GOMEMLIMIT: 32MiB
    # The authority's challenge comes through the proxy.
    depends_on: { proxy: *healthy }

  gateway:
    <<: *app
    command: [gateway]
    mem_limit: 384m
    networks: [inside, front, outside]
    secrets:
      [AMQP_URL, JWT_SECRET, ENTRY_TOKEN_SECRET, RECEIPT_SECRET, MAIL_LOGIN_SECRET, SHOP_LOGIN_SECRET, SHOP_LOGIN_KEYS]
    environment:
      <<: *with-broker
      HOST: 0.0.0.0
      PORT: '8080'
      PUBLIC_URL: https://${SHOP_HOST}
      PICTURE_MEMORY_MB: ${PICTURE_MEMORY_MB:-64}
      STAFF_OPERATORS: ${OWNER_MAIL}
      # Docker chooses its networks from these. The proxy replaces the X-Forwarded-For of clients.
      TRUSTED_PROXIES: 10.0.0.0/8,172.16.0.0/12,192.168.0.0/16
      JWT_SECRET_FILE: /run/secrets/JWT_SECRET
      ENTRY_TOKEN_SECRET_FILE: /run/secrets/ENTRY_TOKEN_SECRET
      RECEIPT_SECRET_FILE: /run/secrets/RECEIPT_SECRET
      MAIL_LOGIN_SECRET_FILE: ${MAIL_FROM:+/run/secrets/MAIL_LOGIN_SECRET}
      SHOP_LOGIN_SECRET_FILE: /run/secrets/SHOP_LOGIN_SECRET
      SHOP_LOGIN_KEYS_FILE: /run/secrets/SHOP_LOGIN_KEYS
    # It is not ready without seckill. And the shop stays closed if the order service refuses the settings of the payments.
    depends_on: { seckill: *healthy, order: *healthy }

  promotion:
    <<: *app
    command: [promotion]
    # Room for the process that decodes a picture. That process reads strangers' files, so it gets no way to the internet.
    mem_limit: 608m
    networks: [inside]
    secrets: [AMQP_URL, DATABASE_URL]
    environment: { <<: *with-broker, DATABASE_URL_FILE: /run/secrets/DATABASE_URL }
    depends_on: { rabbitmq: *healthy, postgres: *healthy }

  seckill:
    <<: *app
    command: [seckill]
    mem_limit: 224m
    secrets: [AMQP_URL, REDIS_URL]
    environment: { <<: *with-broker, REDIS_URL_FILE: /run/secrets/REDIS_URL }
    depends_on: { rabbitmq: *healthy, redis: *healthy }

  order:
    <<: *app
    command: [order]
    mem_limit: 320m
    env_file: [.env, config/payments.env]
    volumes: ['./secrets/payments:/run/payments:ro']
    secrets: [AMQP_URL, DATABASE_URL, CODE_KEYS, CODE_FINGERPRINT_KEY]
    environment:
      <<: *with-broker
      PUBLIC_URL: https://${SHOP_HOST}
      TEST_PAYMENTS: ${TEST_PAYMENTS:-false}
      DATABASE_URL_FILE: /run/secrets/DATABASE_URL
      CODE_KEYS_FILE: /run/secrets/CODE_KEYS
      CODE_FINGERPRINT_KEY_FILE: /run/secrets/CODE_FINGERPRINT_KEY
    depends_on: { rabbitmq: *healthy, postgres: *healthy }

  fulfilment:
    <<: *app
    command: [fulfilment]
    mem_limit: 192m
    secrets: [AMQP_URL, DATABASE_URL, RECIPIENT_KEYS]
    environment:
      <<: *with-broker
      DATABASE_URL_FILE: /run/secrets/DATABASE_URL
      RECIPIENT_KEYS_FILE: /run/secrets/RECIPIENT_KEYS
    depends_on: { rabbitmq: *healthy, postgres: *healthy }

  notification:
    <<: *app
    command: [notification]
    mem_limit: 192m
    secrets: [AMQP_URL, DATABASE_URL, ALERTS_SECRET, SMTP_URL]
    environment:
      <<: *with-broker
      PUBLIC_URL: https://${SHOP_HOST}
      ORDER_LINK: https://${SHOP_HOST}/#/orders
      BUYER_MAIL: ${BUYER_MAIL}
      MAIL_FROM: ${MAIL_FROM}
      DATABASE_URL_FILE: /run/secrets/DATABASE_URL
      ALERTS_SECRET_FILE: /run/secrets/ALERTS_SECRET
      SMTP_URL_FILE: ${MAIL_FROM:+/run/secrets/SMTP_URL}
    depends_on: { rabbitmq: *healthy, postgres: *healthy }

  # Runs only if the setup was asked for the provider `sandbox`.
  sandbox-payment:
    <<: *app
    profiles: [sandbox]
    command: [sandbox-payment]
    mem_limit: 192m
    networks: [front, inside]
    volumes: ['sandbox:/data']
    secrets: [SANDBOX_API_KEY, SANDBOX_WEBHOOK_SECRET]
    environment:
      <<: *environment
      HOST: 0.0.0.0
      PORT: '8081'
      PUBLIC_URL: https://${SHOP_HOST}
      BOOK_FILE: /data/book.sqlite
      SANDBOX_API_KEY_FILE: /run/secrets/SANDBOX_API_KEY
      SANDBOX_WEBHOOK_SECRET_FILE: /run/secrets/SANDBOX_WEBHOOK_SECRET

  # The command line, as an operator. `floodgate-server cli` runs it.
  cli:
    <<: *locked
    profiles: [cli]
    image: ${FLOODGATE_IMAGE}
    restart: 'no'
    mem_limit: 256m
    networks: [front, outside]
    entrypoint:
      - sh
      - -c
      - |
        FLOODGATE_TOKEN=$$(floodgate token server-admin --roles operator,auditor --hours 1 --secret-file /run/secrets/JWT_SECRET \
          $${JWT_ISSUER:+--issuer "$$JWT_ISSUER"} $${JWT_AUDIENCE:+--audience "$$JWT_AUDIENCE"}) || exit
        export FLOODGATE_TOKEN
        exec floodgate --allow-http "$$@"
      - floodgate
    volumes: ['./config/owner-channel:/run/owner-channel:ro']
    secrets: [JWT_SECRET]
    environment:
      FLOODGATE_URL: http://gateway:8080
      JWT_ISSUER: ${JWT_ISSUER:-}
      JWT_AUDIENCE: ${JWT_AUDIENCE:-}
    healthcheck: { disable: true }

  postgres:
    <<: *server
    image: postgres:17.12-bookworm
    stop_grace_period: 60s
    mem_limit: 384m
    shm_size: 128m
    volumes: ['./data/postgres:/var/lib/postgresql/data']
    secrets: [POSTGRES_PASSWORD]
    environment:
      { POSTGRES_USER: floodgate, POSTGRES_DB: floodgate, POSTGRES_PASSWORD_FILE: /run/secrets/POSTGRES_PASSWORD }
    # Over TCP, because the server that creates the database at the first start listens only on a socket.
    healthcheck: { <<: *check, test: [CMD, pg_isready, --host, 127.0.0.1, --username, floodgate] }

  rabbitmq:
    <<: *server
    # The version has to match the data. config/rabbitmq-versions lists the supported ones.
    image: rabbitmq:${RABBITMQ_VERSION:?run the setup first}
    # Its data is below the name of the node.
    hostname: rabbitmq
    stop_grace_period: 60s
    mem_limit: 384m
    volumes: ['./data/rabbitmq:/var/lib/rabbitmq', './config/rabbitmq.conf:/etc/rabbitmq/conf.d/30-limits.conf:ro']
    secrets: [{ source: rabbitmq_conf, target: /etc/rabbitmq/conf.d/20-user.conf }]
    # RabbitMQ's own check would start a second Erlang VM each time.
    healthcheck: { <<: *check, test: [CMD, bash, -c, ': < /dev/tcp/127.0.0.1/5672'] }

  redis:
    <<: *server
    image: redis:8.2.11-bookworm
    stop_grace_period: 30s
    # Rewriting the append-only file can need as much memory again as the data.
    mem_limit: 256m
    command: [redis-server, /usr/local/etc/redis/redis.conf, --maxmemory, 128mb]
    volumes: ['./data/redis:/data', './config/redis.conf:/usr/local/etc/redis/redis.conf:ro']
    secrets: [redis_conf]
    healthcheck:
      <<: *check
      test:
        - CMD-SHELL
        - REDISCLI_AUTH=$$(sed -n 's/^requirepass //p' /run/secrets/redis_conf) redis-cli ping | grep -q PONG

  backup:
    <<: *locked
    image: postgres:17.12-bookworm
    entrypoint: [bash, /server/config/backup.sh]
    command: [nightly]
    # The image's own signal is SIGINT, which the script's background jobs ignore.
    stop_signal: SIGTERM
    mem_limit: 96m
    # Without this folder, Docker would create a volume for it at each start.
    tmpfs: [/tmp, /var/lib/postgresql/data]
    volumes: ['.:/server:ro', './backups:/backups', 'backup-work:/work', 'backup-metrics:/metrics']
    environment:
      BACKUP_TIME: ${BACKUP_TIME}
      BACKUP_DAYS: ${BACKUP_DAYS}
    # The first backup waits for the schemas.
    depends_on: { order: *healthy, promotion: *healthy, fulfilment: *healthy, notification: *healthy }

  prometheus:
    <<: *locked
    image: prom/prometheus:v3.13.5
    mem_limit: 160m
    networks: [inside, front]
    command:
      - --config.file=/etc/prometheus/prometheus.yaml
      - --storage.tsdb.path=/prometheus
      - --storage.tsdb.retention.time=15d
      - --storage.tsdb.retention.size=2GB
    volumes: ['./config/prometheus:/etc/prometheus:ro', 'prometheus:/prometheus']
    healthcheck: { <<: *check, test: [CMD, wget, -q, -O, '-', 'http://127.0.0.1:9090/-/ready'] }
    # Otherwise each start would send alerts about services that are still starting. The alert ServerRebooted covers a reboot.
    depends_on:
      { gateway: *healthy, seckill: *healthy, promotion: *healthy, fulfilment: *healthy, notification: *healthy }

  alertmanager:
    <<: *locked
    image: prom/alertmanager:v0.35.1
    mem_limit: 48m
    networks: [inside, outside]
    command:
      [--config.file=/etc/alertmanager/alertmanager.yaml, --storage.path=/alertmanager, --cluster.listen-address=]
    volumes: ['./config/alertmanager:/etc/alertmanager:ro', 'alertmanager:/alertmanager']
    secrets: [ALERTS_SECRET, MAIL_PASSWORD]
    healthcheck: { <<: *check, test: [CMD, wget, -q, -O, '-', 'http://127.0.0.1:9093/-/ready'] }

networks:
  # The servers and the services. No way leads from here to the internet.
  inside: { internal: true }
  # The proxy and what it talks to. It cannot reach the servers.
  front: { internal: true }
  # The way to the payment provider, the mail server, webhooks, beacon and witness.
  outside: {}
  # The proxy's ports, and the way to the certificate authority.
  public: {}

volumes:
  {
    certificates: {},
    proxy-cache: {},
    backup-work: {},
    backup-metrics: {},
    prometheus: {},
    alertmanager: {},
    sandbox: {},
  }

secrets:
  AMQP_URL: { file: ./secrets/AMQP_URL }
  DATABASE_URL: { file: ./secrets/DATABASE_URL }
  REDIS_URL: { file: ./secrets/REDIS_URL }
  SMTP_URL: { file: ./secrets/SMTP_URL }
  MAIL_PASSWORD: { file: ./secrets/MAIL_PASSWORD }
  JWT_SECRET: { file: ./secrets/JWT_SECRET }
  MAIL_LOGIN_SECRET: { file: ./secrets/MAIL_LOGIN_SECRET }
  SHOP_LOGIN_SECRET: { file: ./secrets/SHOP_LOGIN_SECRET }
  SHOP_LOGIN_KEYS: { file: ./secrets/SHOP_LOGIN_KEYS }
  ENTRY_TOKEN_SECRET: { file: ./secrets/ENTRY_TOKEN_SECRET }
  RECEIPT_SECRET: { file: ./secrets/RECEIPT_SECRET }
  CODE_KEYS: { file: ./secrets/CODE_KEYS }
  CODE_FINGERPRINT_KEY: { file: ./secrets/CODE_FINGERPRINT_KEY }
  RECIPIENT_KEYS: { file: ./secrets/RECIPIENT_KEYS }
  ALERTS_SECRET: { file: ./secrets/ALERTS_SECRET }
  SANDBOX_API_KEY: { file: ./secrets/payments/SANDBOX_API_KEY }
  SANDBOX_WEBHOOK_SECRET: { file: ./secrets/payments/SANDBOX_WEBHOOK_SECRET }
  POSTGRES_PASSWORD: { file: ./secrets/POSTGRES_PASSWORD }
  rabbitmq_conf: { file: ./secrets/rabbitmq_conf }
  redis_conf: { file: ./secrets/redis_conf }
