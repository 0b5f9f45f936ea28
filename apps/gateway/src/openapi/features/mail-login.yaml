openapi: 3.1.0
info: { title: Login by a code in a mail, version: see package.json }
tags: [{ name: Buyer }]

paths:
  /v1/login/code:
    post:
      operationId: requestLoginCode
      summary: Email a login code
      description: |-
        Emails a single-use, six-digit code that is valid for ten minutes and five attempts. If the notification service
        has a `PUBLIC_URL`, the email also contains a single-use login link to the storefront, valid for an hour. The
        response doesn't wait for the email, or reveal whether the address is known. Returns 404 unless
        `MAIL_LOGIN_SECRET` is set.

        During a rush, the provider's sending rate can delay the email, and `waitMs` estimates by how much. The code's
        ten minutes start when it is sent. Asking again with the same `loginId` keeps the email's position.

        An IP address is never locked out. After five requests, it gets one per minute for free and must solve a puzzle
        for the rest. Puzzles get harder the more codes it leaves unused, as set by the `login.*` switches.

        Unused codes are also counted per mailbox over a day, across all spellings, with a separate count for `+tag`
        addresses. After three, requests require a puzzle and codes have ten digits. After eight, or four for one IP
        address and spelling, only one code is sent every 30 minutes.
      security: []
      x-roles: []
      requestBody:
        required: true
        x-max-bytes: 16384
        content: { application/json: { schema: { $ref: '#/components/schemas/LoginCodeRequest' } } }
      responses:
        '202':
          description: The code is being sent.
          content: { application/json: { schema: { $ref: '#/components/schemas/PendingLogin' } } }
        '403':
          description: A puzzle must be solved first, or the solution is wrong or used.
          x-codes: [CHALLENGE_FAILED]
          content: { application/problem+json: { schema: { $ref: '#/components/schemas/LoginPuzzleProblem' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }
        '429': { $ref: '#/components/responses/LoginLimit' }

  /v1/login/code/status:
    post:
      operationId: getLoginCodeStatus
      summary: Check whether a login code has been sent
      description: |-
        Reports on the latest email of a buyer's login. Polling is optional and does not affect the email: check again after half
        of `waitMs`, and at most every six seconds. `UNAVAILABLE` with the reason `mail-server-down` means that the email will be
        sent once the mail server is back. This is a POST to keep the address and the `loginId` out of logs.
      security: []
      x-roles: []
      requestBody:
        required: true
        x-max-bytes: 16384
        content: { application/json: { schema: { $ref: '#/components/schemas/LoginCodeStatusRequest' } } }
      responses:
        '200':
          description: The status.
          content: { application/json: { schema: { $ref: '#/components/schemas/LoginCodeStatus' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }

  /v1/login/token:
    post:
      operationId: logInWithCode
      summary: Log in with an emailed code
      description: Returns a token with the `buyer` role that is valid for 30 days. The account ID is the email address in lower case.
      security: []
      x-roles: []
      requestBody:
        required: true
        x-max-bytes: 16384
        content: { application/json: { schema: { $ref: '#/components/schemas/LoginCodeTry' } } }
      responses:
        '200':
          description: The token.
          content: { application/json: { schema: { $ref: '#/components/schemas/MailLogin' } } }
        '401':
          description: The code is wrong, expired, used, tried too often, or belongs to another address or login.
          x-codes: [UNAUTHENTICATED]
          content: { application/problem+json: { schema: { $ref: '#/components/schemas/LoginCodeProblem' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }

  /v1/login/link:
    post:
      operationId: logInWithLink
      summary: Log in with an emailed link
      description: |-
        The link ends with `#login=`, the email address in base64url, a dot and the secret, then `/itemId:quantity` for
        each chosen item, and `&page=` with the URL-encoded `returnUrl`, if there is one. The storefront sends this request only when the buyer clicks a button, so an email scanner
        can't use up the link by opening it. Returns the same kind of token as `logInWithCode`.
      security: []
      x-roles: []
      requestBody:
        required: true
        x-max-bytes: 16384
        content: { application/json: { schema: { $ref: '#/components/schemas/LoginLinkTry' } } }
      responses:
        '200':
          description: The token.
          content: { application/json: { schema: { $ref: '#/components/schemas/MailLogin' } } }
        '401':
          description: The link is wrong, expired or already used, or the code in the same email was used.
          x-codes: [UNAUTHENTICATED]
          content: { application/problem+json: { schema: { $ref: '#/components/schemas/LoginCodeProblem' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }

components:
  responses:
    LoginLimit:
      description: Too many codes have been sent to this mailbox for now.
      x-codes: [RATE_LIMITED]
      headers:
        Retry-After: { $ref: 'common.yaml#/components/headers/RetryAfter' }
      content: { application/problem+json: { schema: { $ref: '#/components/schemas/LoginLimitProblem' } } }
  schemas:
    LoginId:
      type: string
      pattern: '^[A-Za-z0-9_-]{22}$'
      description: A code works only together with the `loginId` of its request. Keep it as secret as the code.
    LoginCodeRequest:
      type: object
      required: [email]
      properties:
        email:
          {
            type: string,
            minLength: 1,
            maxLength: 320,
            description: 'Case-insensitive. The domain can be internationalised, but the part before the `@` must be ASCII.',
          }
        language:
          type: string
          pattern: '^[A-Za-z]{2,3}(-[A-Za-z0-9]{1,8}){0,3}$'
          description: The email's language, such as `zh-CN`. Defaults to `BUYER_LANGUAGE`.
        loginId:
          $ref: '#/components/schemas/LoginId'
          description: When resending, pass the `loginId` from the first response so that earlier codes stay valid.
        saleId:
          $ref: 'common.yaml#/components/schemas/Id'
          description: The sale that the login link opens. By default, it opens the buyer's orders.
        items:
          type: array
          maxItems: 20
          items: { $ref: 'reservations.yaml#/components/schemas/ReservationItemInput' }
          description: What the guest has chosen in that sale. The link selects these items in any browser, but never orders them.
        returnUrl:
          type: string
          maxLength: 2048
          description: |-
            Your page that embeds this sale. After the login, the storefront offers to continue there. Ignored without a `saleId`,
            or if its origin isn't in `CORS_ORIGINS`.
        solution:
          {
            type: string,
            maxLength: 8192,
            description: 'The solution to the `puzzle` in a 403 response, in the format described under `createChallenge`.',
          }
      additionalProperties: false
    PendingLogin:
      type: object
      required: [loginId, email, expiresAt]
      properties:
        loginId: { $ref: '#/components/schemas/LoginId' }
        email: { type: string, description: 'In lower case, with its domain in ASCII.' }
        expiresAt: { $ref: 'common.yaml#/components/schemas/Timestamp' }
        codeLength:
          {
            type: integer,
            description: 'The number of digits in the code, so you can submit it as soon as it is complete.',
          }
        waitMs:
          type: integer
          minimum: 0
          description: The estimated time until the email is sent, which `expiresAt` includes. Absent for staff.
    LoginCodeStatusRequest:
      type: object
      required: [email, loginId]
      properties:
        email: { type: string, minLength: 1, maxLength: 320 }
        loginId: { $ref: '#/components/schemas/LoginId' }
      additionalProperties: false
    LoginCodeStatus:
      type: object
      required: [state]
      properties:
        state:
          type: string
          enum: [waiting, sent, failed]
          description: '`sent` includes emails to a mailbox that is unknown or full. `failed`: the email was given up or the login is unknown, so request a new code.'
        waitMs:
          { type: integer, minimum: 0, description: 'While `waiting`: the estimated time until the email is sent.' }
        expiresAt:
          $ref: 'common.yaml#/components/schemas/Timestamp'
          description: 'While `waiting`: the new estimate of when the code expires.'
    LoginCodeTry:
      type: object
      required: [email, loginId, code]
      properties:
        email: { type: string, minLength: 1, maxLength: 320 }
        loginId: { $ref: '#/components/schemas/LoginId' }
        code: { type: string, minLength: 1, maxLength: 64, description: Spaces and dashes are ignored. }
      additionalProperties: false
    LoginLinkTry:
      type: object
      required: [email, secret]
      properties:
        email: { type: string, minLength: 1, maxLength: 320 }
        secret: { type: string, pattern: '^[A-Za-z0-9_-]{43}$' }
        loginId:
          $ref: '#/components/schemas/LoginId'
          description: Send this if the same browser requested the email. Its code is then invalidated too, and stops counting against the mailbox's limit.
        returnUrl: { type: string, maxLength: 2048, description: The page that a buyer's link names. }
      additionalProperties: false
    MailLogin:
      type: object
      required: [token, accountId, expiresAt]
      properties:
        token: { type: string }
        accountId: { $ref: 'common.yaml#/components/schemas/Account' }
        expiresAt: { $ref: 'common.yaml#/components/schemas/Timestamp' }
        returnUrl: { type: string, description: 'The page that the link names, if its origin is in `CORS_ORIGINS`.' }
    LoginPuzzleProblem:
      allOf:
        - { $ref: 'problems.yaml#/components/schemas/Problem' }
        - type: object
          required: [code, puzzle]
          properties:
            code: { type: string, const: CHALLENGE_FAILED }
            puzzle:
              {
                description: 'An ALTCHA (version 2) puzzle. It is valid for this email address, once, for three minutes.',
                x-open: true,
              }
    LoginLimitProblem:
      allOf:
        - { $ref: 'problems.yaml#/components/schemas/RateLimitedProblem' }
        - type: object
          properties:
            hasLink:
              type: boolean
              description: True if the mailbox's latest login email has a working link, or one is on its way.
    LoginCodeProblem:
      allOf:
        - { $ref: 'problems.yaml#/components/schemas/Problem' }
        - type: object
          required: [code, triesLeft]
          properties:
            code: { type: string, const: UNAUTHENTICATED }
            triesLeft: { type: integer, minimum: 0, description: 'The remaining attempts. At 0, request a new code.' }
