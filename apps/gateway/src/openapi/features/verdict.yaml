openapi: 3.1.0
info: { title: The health verdict, version: see package.json }
tags: [{ name: Admin }]

paths:
  /v1/admin/health:
    get:
      operationId: getHealth
      summary: Check whether buyers can join, get their order, pay and receive emails
      description: |-
        Works while RabbitMQ, Postgres or another service is down. Operators also get the `causes` and the pipeline's
        `stages`, while merchants see only the effect on their own sales. The gateway refreshes its verdict every five
        seconds, however often you ask. Its internal port serves the operator's view as `GET /health`, without a token.
      x-roles: [merchant, approver, operator, auditor, support]
      parameters: [{ $ref: '#/components/parameters/WaitForVerdict' }]
      responses:
        '200':
          description: The verdict of the gateway that responded.
          content: { application/json: { schema: { $ref: '#/components/schemas/Health' } } }

  /v1/login/staff/status:
    get:
      operationId: getStaffLoginStatus
      summary: Check whether staff can log in by email
      description: Lets the console's login page say that logins are down. It never reveals why.
      security: []
      x-roles: []
      responses:
        '200':
          description: The state of email logins.
          content:
            application/json:
              schema:
                type: object
                required: [state]
                properties: { state: { type: string, enum: [ok, down, unknown] } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }

components:
  parameters:
    WaitForVerdict:
      name: wait
      in: query
      description: If the gateway is still confirming a suspected fault, wait up to 15 seconds for the result.
      schema: { type: boolean }
  schemas:
    HealthState:
      type: string
      enum: [ok, recovering, unknown, degraded, down]
      description: |-
        - `recovering`: the fault is over, but its backlog hasn't drained yet.
        - `unknown`: it can't be measured right now, or a suspected fault is still being confirmed.
        - `degraded`: it is slow, or fails for some buyers.
    BuyerHealth:
      type: object
      required: [join, order, pay, email]
      properties:
        join: { $ref: '#/components/schemas/HealthState' }
        order: { $ref: '#/components/schemas/HealthState' }
        pay: { $ref: '#/components/schemas/HealthState' }
        email: { $ref: '#/components/schemas/HealthState' }
      description: Whether buyers can join a queue or raffle, get their order, pay for it, and receive their emails, judged by what happens to them.
    Health:
      type: object
      required: [at, state, buyers]
      properties:
        at: { $ref: 'common.yaml#/components/schemas/Timestamp' }
        state:
          $ref: '#/components/schemas/HealthState'
          description: The worst state in `buyers`. For operators, it also covers faults and backlogs that buyers don't notice.
        buyers: { $ref: '#/components/schemas/BuyerHealth' }
        causes:
          type: array
          items: { $ref: '#/components/schemas/HealthCause' }
          description: The root causes, most serious first, without their consequences. Only for operators.
        stages:
          type: array
          items: { $ref: '#/components/schemas/HealthStage' }
          description: All seven stages, in pipeline order. Only for operators.
    HealthStageName: { type: string, enum: [gateway, redis, rabbitmq, order, postgres, provider, email] }
    HealthCause:
      type: object
      required: [code, stage, state, subject, count, error, sales, since, text, runbook, runbookUrl]
      properties:
        code:
          type: string
          x-open: true
          enum:
            - broker-down
            - broker-memory-alarm
            - broker-disk-alarm
            - postgres-down
            - postgres-out-of-connections
            - postgres-rejects-writes
            - table-locked
            - redis-down
            - redis-full
            - redis-read-only
            - service-down
            - consumer-frozen
            - provider-down
            - provider-failing
            - webhooks-missing
            - email-server-down
            - switched-off
            - dead-letters
            - messages-failing
            - consumer-stuck
            - outbox-stuck
            - sale-not-armed
            - stock-not-loaded
            - orders-stalled
            - emails-stalled
            - unexplained
          description: Later versions may add codes, so fall back to `text`.
        stage:
          $ref: '#/components/schemas/HealthStageName'
          description: Where it shows. The stage's own `state` says whether the stage is at fault.
        state: { type: string, enum: [degraded, down] }
        subject:
          type: [string, 'null']
          description: The service, table, RabbitMQ queue, provider, email stream or switch at fault, or the step that is `unexplained`.
        count: { type: [integer, 'null'], description: 'How many messages, instances or winners are involved.' }
        error: { type: [string, 'null'], description: 'The most common error of what is failing, if one is known.' }
        sales:
          type: array
          items:
            type: object
            required: [id, title]
            properties: { id: { $ref: 'common.yaml#/components/schemas/Id' }, title: { type: string } }
          description: Up to ten sales whose buyers are held up.
        since: { $ref: 'common.yaml#/components/schemas/Timestamp' }
        text: { type: string, description: 'The cause, in English.' }
        runbook: { type: string, description: The runbook's path in the repository. }
        runbookUrl: { type: [string, 'null'], description: 'Its URL, if `RUNBOOK_LINK` is set.' }
    HealthStage:
      type: object
      required: [name, state, perSecond, backlog, ageSeconds, parts]
      properties:
        name: { $ref: '#/components/schemas/HealthStageName' }
        state: { $ref: '#/components/schemas/HealthState' }
        perSecond: { type: [number, 'null'], minimum: 0 }
        backlog: { type: [integer, 'null'], minimum: 0 }
        ageSeconds: { type: [integer, 'null'], minimum: 0, description: How long the backlog's oldest item has waited. }
        parts:
          type: array
          items: { $ref: '#/components/schemas/HealthStagePart' }
          description: Where the backlog is.
      description: A figure that can't be measured is null. See `docs/operate/health.md` for what each stage counts.
    HealthStagePart:
      type: object
      required: [kind, name, backlog, ageSeconds]
      properties:
        kind: { type: string, enum: [queue, outbox, sale, provider] }
        name: { type: string, description: "A RabbitMQ queue, an outbox's service, a sale's title or a provider." }
        backlog: { type: [integer, 'null'], minimum: 0 }
        ageSeconds: { type: [integer, 'null'], minimum: 0 }
    SaleHealth:
      type: object
      required: [state, buyers, awaitingOrder]
      properties:
        state: { $ref: '#/components/schemas/HealthState' }
        buyers: { $ref: '#/components/schemas/BuyerHealth' }
        awaitingOrder:
          type: [integer, 'null']
          minimum: 0
          description: Winners who have left the queue but have no order yet. Null if they can't be counted.
      description: What `getHealth` means for the buyers of one sale.
