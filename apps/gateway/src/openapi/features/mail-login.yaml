openapi: 3.1.0
info: { title: Login by a code in a mail, version: 1.0.0 }
tags: [{ name: Buyer }]

paths:
  /v1/login/code:
    post:
      operationId: requestLoginCode
      summary: Send a login code to a mail address
      description: |-
        404 unless `MAIL_LOGIN_SECRET` is set. The answer is the same for known and unknown addresses, and comes before the mail
        is sent. A code has six digits, is valid for ten minutes and five tries, and works once.

        An address gets at most 12 unused codes in ten minutes, 4 of them at the request of one client. After 3 unused codes in a
        day, a request needs a puzzle, and its code has ten digits. A client needs a puzzle after 5 requests, and then for all but
        one a minute. The switches `login.*` have the other limits.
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

  /v1/login/token:
    post:
      operationId: logInWithCode
      summary: Get a buyer's token for a login code
      description: The token is valid for 30 days. Its account is the mail address in small letters, and its only role is `buyer`.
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

components:
  schemas:
    LoginId:
      type: string
      pattern: '^[A-Za-z0-9_-]{22}$'
      description: A code works only together with the `loginId` of its request. Keep it as secret as the code.
    LoginCodeRequest:
      type: object
      required: [email]
      properties:
        email: { type: string, minLength: 1, maxLength: 320, description: 'In ASCII, in any letter case.' }
        language:
          type: string
          pattern: '^[A-Za-z]{2,3}(-[A-Za-z0-9]{1,8}){0,3}$'
          description: 'Of the mail, such as `zh-CN`. Default: `BUYER_LANGUAGE`.'
        loginId:
          $ref: '#/components/schemas/LoginId'
          description: 'To send a code again: that of the first answer. Then the earlier codes stay valid, too.'
        solution:
          { type: string, maxLength: 8192, description: 'For the `puzzle` of a refusal, as in `createEntryToken`.' }
      additionalProperties: false
    PendingLogin:
      type: object
      required: [loginId, email, expiresAt]
      properties:
        loginId: { $ref: '#/components/schemas/LoginId' }
        email: { type: string, description: In small letters. }
        expiresAt: { $ref: 'common.yaml#/components/schemas/Timestamp' }
    LoginCodeTry:
      type: object
      required: [email, loginId, code]
      properties:
        email: { type: string, minLength: 1, maxLength: 320 }
        loginId: { $ref: '#/components/schemas/LoginId' }
        code: { type: string, minLength: 1, maxLength: 64, description: Blanks and dashes are ignored. }
      additionalProperties: false
    MailLogin:
      type: object
      required: [token, accountId, expiresAt]
      properties:
        token: { type: string }
        accountId: { $ref: 'common.yaml#/components/schemas/Account' }
        expiresAt: { $ref: 'common.yaml#/components/schemas/Timestamp' }
    LoginPuzzleProblem:
      allOf:
        - { $ref: 'problems.yaml#/components/schemas/Problem' }
        - type: object
          required: [code, puzzle]
          properties:
            code: { type: string, const: CHALLENGE_FAILED }
            puzzle:
              {
                description: 'An ALTCHA (version 2) puzzle. It is valid for this mail address, once, for three minutes.',
                x-open: true,
              }
    LoginCodeProblem:
      allOf:
        - { $ref: 'problems.yaml#/components/schemas/Problem' }
        - type: object
          required: [code, triesLeft]
          properties:
            code: { type: string, const: UNAUTHENTICATED }
            triesLeft: { type: integer, minimum: 0, description: '0: request a new code.' }
