openapi: 3.1.0
info: { title: The staff list and its logins, version: see package.json }
tags: [{ name: Admin }]

paths:
  /v1/login/staff/code:
    post:
      operationId: requestStaffLoginCode
      summary: Send a login code for the console to a mail address
      description: |-
        As `requestLoginCode`, but a code always has ten digits, and the link leads to the console. The response is the same for listed
        and other addresses, and both get the mail. 404 unless `STAFF_MAIL_LOGIN` is on. `CONSOLE_HOST` and `CONSOLE_NETWORKS` apply to
        all paths below `/v1/login/staff`.
      security: []
      x-roles: []
      requestBody:
        required: true
        x-max-bytes: 16384
        content: { application/json: { schema: { $ref: 'mail-login.yaml#/components/schemas/LoginCodeRequest' } } }
      responses:
        '202':
          description: The code is being sent.
          content: { application/json: { schema: { $ref: 'mail-login.yaml#/components/schemas/PendingLogin' } } }
        '403':
          description: A puzzle must be solved first, or the solution is wrong or used.
          x-codes: [CHALLENGE_FAILED]
          content:
            { application/problem+json: { schema: { $ref: 'mail-login.yaml#/components/schemas/LoginPuzzleProblem' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }
        '429': { $ref: 'mail-login.yaml#/components/responses/LoginLimit' }

  /v1/login/staff/token:
    post:
      operationId: logInStaffWithCode
      summary: Get a staff token for a login code
      description: |-
        The token is valid for twelve hours, and always has the roles that the staff list has for its address. 403: the code is right,
        but the address is not listed.
      security: []
      x-roles: []
      requestBody:
        required: true
        x-max-bytes: 16384
        content: { application/json: { schema: { $ref: 'mail-login.yaml#/components/schemas/LoginCodeTry' } } }
      responses:
        '200':
          description: The token.
          content: { application/json: { schema: { $ref: '#/components/schemas/StaffLogin' } } }
        '401':
          description: The code is wrong, expired or used, or belongs to a buyer's login.
          x-codes: [UNAUTHENTICATED]
          content:
            { application/problem+json: { schema: { $ref: 'mail-login.yaml#/components/schemas/LoginCodeProblem' } } }
        '403': { $ref: 'problems.yaml#/components/responses/Forbidden' }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }

  /v1/login/staff/link:
    post:
      operationId: logInStaffWithLink
      summary: Get a staff token for the link in a login mail
      description: |-
        The link is as in `logInWithLink`, and the response as in `logInStaffWithCode`.
      security: []
      x-roles: []
      requestBody:
        required: true
        x-max-bytes: 16384
        content: { application/json: { schema: { $ref: 'mail-login.yaml#/components/schemas/LoginLinkTry' } } }
      responses:
        '200':
          description: The token.
          content: { application/json: { schema: { $ref: '#/components/schemas/StaffLogin' } } }
        '401':
          description: The link is wrong, expired or used, or belongs to a buyer's login.
          x-codes: [UNAUTHENTICATED]
          content:
            { application/problem+json: { schema: { $ref: 'mail-login.yaml#/components/schemas/LoginCodeProblem' } } }
        '403': { $ref: 'problems.yaml#/components/responses/Forbidden' }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }

  /v1/login/staff/logout:
    post:
      operationId: logOutStaff
      summary: End a staff login
      description: Every gateway refuses the token within two seconds. The answer is the same for a token that is not valid.
      security: []
      x-roles: []
      requestBody:
        required: true
        x-max-bytes: 16384
        content: { application/json: { schema: { $ref: '#/components/schemas/StaffLogout' } } }
      responses:
        '204': { description: The token is not valid any more. }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }

  /v1/admin/staff:
    get:
      operationId: listStaff
      summary: The addresses that may log in by mail as staff or merchants
      description: Sorted by address. People who log in at an identity provider are not in this list.
      x-roles: [operator, auditor]
      parameters:
        - { $ref: 'common.yaml#/components/parameters/Limit' }
        - { $ref: 'common.yaml#/components/parameters/Cursor' }
      responses:
        '200':
          description: One page of the list.
          content: { application/json: { schema: { $ref: '#/components/schemas/StaffPage' } } }

  /v1/admin/staff/{email}:
    put:
      operationId: saveStaffMember
      summary: List an address, or replace its roles
      description: Logins that exist get the new roles within two seconds. An address in `STAFF_OPERATORS` stays an operator.
      x-roles: [operator]
      parameters: [{ $ref: '#/components/parameters/StaffEmail' }]
      requestBody:
        required: true
        x-max-bytes: 65536
        content: { application/json: { schema: { $ref: '#/components/schemas/StaffMemberInput' } } }
      responses:
        '200':
          description: The entry.
          content: { application/json: { schema: { $ref: '#/components/schemas/StaffMember' } } }
    delete:
      operationId: removeStaffMember
      summary: Remove an address from the list
      description: |-
        Its logins end within two seconds. API keys that the person has made stay valid. An address in `STAFF_OPERATORS` gets 400:
        remove it from that setting first.
      x-roles: [operator]
      parameters: [{ $ref: '#/components/parameters/StaffEmail' }]
      responses:
        '204': { description: The address is not listed any more. }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }

  /v1/admin/staff/{email}/logins:
    delete:
      operationId: endStaffLogins
      summary: End all staff logins of an address
      description: For a lost device. Takes effect within two seconds. The person can log in again.
      x-roles: [operator]
      parameters: [{ $ref: '#/components/parameters/StaffEmail' }]
      responses:
        '204': { description: The address has no staff login. }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }

components:
  parameters:
    StaffEmail:
      name: email
      in: path
      required: true
      description: Letter case is ignored. Any other spelling, such as one with a `+tag`, is another address.
      schema: { type: string, minLength: 1, maxLength: 254 }

  schemas:
    ListedRole:
      type: string
      enum: [merchant, approver, operator, support, auditor]
    StaffMemberInput:
      type: object
      required: [roles]
      properties:
        roles: { type: array, minItems: 1, maxItems: 5, items: { $ref: '#/components/schemas/ListedRole' } }
        merchantId:
          oneOf: [{ $ref: 'common.yaml#/components/schemas/Account' }, { type: 'null' }]
          description: The merchant for whom the person works. Buyers see it. Required with the role `merchant`, and refused without it.
      additionalProperties: false
    StaffMember:
      type: object
      required: [email, roles, merchantId, isFixedOperator, logins]
      properties:
        email: { type: string, description: 'In small letters. Also the account, for example in the audit log.' }
        roles: { type: array, items: { $ref: '#/components/schemas/ListedRole' } }
        merchantId: { type: [string, 'null'] }
        isFixedOperator: { type: boolean, description: 'True: the setting `STAFF_OPERATORS` has the address.' }
        logins: { type: integer, minimum: 0, description: How many logins are valid now. }
    StaffPage:
      type: object
      required: [items, nextCursor]
      properties:
        items: { type: array, items: { $ref: '#/components/schemas/StaffMember' } }
        nextCursor: { $ref: 'common.yaml#/components/schemas/NextCursor' }
    StaffLogin:
      type: object
      required: [token, accountId, expiresAt]
      properties:
        token: { type: string, pattern: '^fgs_', description: 'A bearer token. It is random, and has no claims.' }
        accountId: { $ref: 'common.yaml#/components/schemas/Account' }
        expiresAt: { $ref: 'common.yaml#/components/schemas/Timestamp' }
    StaffLogout:
      type: object
      required: [token]
      properties:
        token: { type: string, minLength: 1, maxLength: 100 }
        everywhere: { type: boolean, description: 'True: also ends all other staff logins of the same address.' }
      additionalProperties: false
