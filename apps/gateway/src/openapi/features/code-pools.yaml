openapi: 3.1.0
info: { title: Pools of voucher codes, version: see package.json }
tags: [{ name: Admin }]

paths:
  /v1/admin/sales/{id}/items/{itemId}/codes:
    post:
      operationId: importCodes
      summary: Import voucher codes
      description: |-
        Accepts a file of up to 1 GiB with a `code` column. Valid lines are stored, and it is safe to upload the same
        file again. A code is a duplicate if any item in any sale of the merchant has it; `places` names them. Codes are
        compared in Unicode NFC and without surrounding whitespace, including when they are redeemed or replaced. A PIN
        is encrypted with its code, and staff can redeem the code with or without it.

        Adding units or replacing a buyer's code needs spare codes (`INSUFFICIENT_STOCK`), and the
        codes of unsold units and later waves cannot be removed.

        The following rules apply to all uploads.

        **CSV** columns can be in any order, and extra columns are allowed.

        - Encoding: UTF-8, or the one that a byte-order mark or `charset` names, as in `text/csv; charset=gb18030`. A
          header or value with invalid bytes is rejected.
        - Line breaks: LF, CRLF and CR, even mixed. Empty rows are skipped.
        - Separators: comma, semicolon, tab or `|`. The header decides, or a first line such as `sep=;`.
        - Header: in any letter case, within the first 20 rows. Titles and notes may be above it. A repeated header is
          skipped. A plain list of codes or email addresses needs none.
        - Values: with or without double quotes, which may contain separators and line breaks. Spaces around a value and
          zero-width characters are removed. `="0012"` and `'0012` are the text `0012`. The apostrophe that exports put
          before formula-like text is removed. Apostrophes as quotes, as in `'A1'`, are rejected.

        **NDJSON** has an object on each line, or an array of objects: `{"code":"A1"}`. In an array, `line` is the
        element's position. An array of strings is a list with one column. If the list is inside an object, as in `{"data":[…]}`, upload only
        the list.

        **Invalid lines** are those that another column marks as unusable, such as a `status` of `redeemed` or a past
        expiry date, those with an unknown status, and those that a program has changed or added:

        | value | cause |
        | --- | --- |
        | `4.00638E+12`, `4006381333931.00`, `4,006,381`, long numbers that all end in zeros | text was read as a number |
        | `21-Mar`, `21.03.2026` | text was read as a date |
        | `NULL`, `n/a`, `-`, `#N/A`, `#####` | a missing value, or a spreadsheet error |
        | `Total`, `------`, a sentence among codes | text around the table |
        | a no-break space inside a value | copied from a web page; no buyer can type it |
        | `1.000` or `1,000` as a count | one or a thousand, depending on the country |
        | more cells than the header, or another separator | an unquoted separator has shifted the columns |

        A value that looks like a grouped number or a date is accepted if one of the first 500 has the same form and
        cannot be damaged: `21-Mar` is a code beside `47-Xyz`.

        **Rejected files** are workbooks (`.xlsx`, `.xls`, `.ods`), compressed files, tables without a header, and files
        with a value of the list above the header.

        **Limits**: a file has at most 1 GiB, and a row 65,536 characters. A larger file gets `PAYLOAD_TOO_LARGE`: at
        once if the request has a `Content-Length`, and otherwise at the limit, with the earlier rows stored. A gateway receives 4 files at a time; further uploads get
        `OVERLOADED`. An upload has no overall time limit, but returns 408 after 90 seconds without any bytes. So does a
        request that contains a sale.
      x-roles: [merchant]
      x-rights: [manage-sales]
      parameters:
        - { $ref: 'common.yaml#/components/parameters/AdminSaleId' }
        - { $ref: 'common.yaml#/components/parameters/ItemId' }
        - { $ref: 'common.yaml#/components/parameters/FileColumn' }
        - { $ref: '#/components/parameters/PinColumn' }
      requestBody:
        required: true
        description: A file of up to 1 GiB with the column `code`, or with one object per line.
        x-open: true
        content:
          text/csv: { schema: { type: string, x-open: true } }
          application/x-ndjson: { schema: { type: string, x-open: true } }
      x-without: [413]
      responses:
        '200':
          description: The import results.
          x-open: true
          content: { application/json: { schema: { $ref: '#/components/schemas/CodeImport' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }

    delete:
      operationId: removeCodes
      summary: Remove unissued codes
      description: Keeps enough codes to cover open orders. You can import removed codes again for any item.
      x-roles: [merchant]
      x-rights: [manage-sales]
      parameters:
        - { $ref: 'common.yaml#/components/parameters/AdminSaleId' }
        - { $ref: 'common.yaml#/components/parameters/ItemId' }
      responses:
        '200':
          description: The number of removed codes.
          content: { application/json: { schema: { $ref: '#/components/schemas/CodesRemoved' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }

  /v1/admin/sales/{id}/items/{itemId}/codes/move:
    post:
      operationId: moveCodes
      summary: Move unissued codes to another sale's item
      description: The source sale must have ended or be a draft, and keeps enough codes to cover its open orders. While buyers are on its waitlist, it also keeps one for each free unit, so end the waitlist first (`closeSale`) to move them all. PINs move with their codes.
      x-roles: [merchant]
      x-rights: [manage-sales]
      parameters:
        - { $ref: 'common.yaml#/components/parameters/AdminSaleId' }
        - { $ref: 'common.yaml#/components/parameters/ItemId' }
      requestBody:
        required: true
        x-max-bytes: 65536
        content: { application/json: { schema: { $ref: '#/components/schemas/CodeMoveRequest' } } }
      responses:
        '200':
          description: The number of moved codes.
          content: { application/json: { schema: { $ref: '#/components/schemas/CodesMoved' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }
        '409': { $ref: 'problems.yaml#/components/responses/InvalidTransition' }

  /v1/admin/sales/{id}/items/{itemId}/code-pool:
    get:
      operationId: getCodePool
      summary: Count an item's codes by state
      x-roles: [merchant]
      x-rights: [manage-sales]
      parameters:
        - { $ref: 'common.yaml#/components/parameters/AdminSaleId' }
        - { $ref: 'common.yaml#/components/parameters/ItemId' }
      responses:
        '200':
          description: The counts.
          content: { application/json: { schema: { $ref: '#/components/schemas/CodePool' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }
    put:
      operationId: setCodePolicy
      summary: Set what happens to issued codes after a refund
      description: By default they are written off (burned), because the buyer has seen them.
      x-roles: [merchant]
      x-rights: [manage-sales]
      parameters:
        - { $ref: 'common.yaml#/components/parameters/AdminSaleId' }
        - { $ref: 'common.yaml#/components/parameters/ItemId' }
      requestBody:
        required: true
        x-max-bytes: 65536
        content: { application/json: { schema: { $ref: '#/components/schemas/CodePolicy' } } }
      responses:
        '200':
          description: The policy and the counts.
          content: { application/json: { schema: { $ref: '#/components/schemas/CodePool' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }

components:
  parameters:
    PinColumn:
      name: pin
      in: query
      description: The name of the column with PINs, if it isn't a usual one such as `PIN`. Buyers see each PIN after its code.
      schema: { type: string, minLength: 1, maxLength: 200 }

  schemas:
    CodePool:
      type: object
      required: [saleId, itemId, total, free, issued, redeemed, burned, onRefund]
      properties:
        saleId: { $ref: 'common.yaml#/components/schemas/Id' }
        itemId: { $ref: 'common.yaml#/components/schemas/Id' }
        total: { type: integer, minimum: 0 }
        free: { type: integer, minimum: 0 }
        issued: { type: integer, minimum: 0 }
        redeemed: { type: integer, minimum: 0 }
        burned: { type: integer, minimum: 0 }
        onRefund: { type: string, enum: [burn, return] }
    CodePolicy:
      type: object
      required: [onRefund]
      additionalProperties: false
      properties: { onRefund: { type: string, enum: [burn, return] } }
    CodesRemoved:
      type: object
      required: [removed, isDone]
      properties:
        removed: { type: integer, minimum: 0 }
        isDone: { type: boolean, description: 'If false, repeat the request to process the rest.' }
    CodeMoveRequest:
      type: object
      required: [to]
      additionalProperties: false
      properties:
        to:
          type: object
          required: [saleId, itemId]
          additionalProperties: false
          properties:
            saleId: { $ref: 'common.yaml#/components/schemas/Id' }
            itemId: { $ref: 'common.yaml#/components/schemas/Id' }
          description: A voucher of the same merchant, in a sale that is not over.
    CodesMoved:
      type: object
      required: [moved, isDone]
      properties:
        moved: { type: integer, minimum: 0 }
        isDone: { type: boolean, description: 'If false, repeat the request to process the rest.' }
    CodeImport:
      type: object
      required: [received, added, duplicates, invalid, errors]
      properties:
        received: { type: integer, minimum: 0 }
        added: { type: integer, minimum: 0 }
        duplicates: { type: integer, minimum: 0 }
        invalid: { type: integer, minimum: 0 }
        errors: { $ref: 'common.yaml#/components/schemas/LineErrors' }
        ignored: { $ref: 'common.yaml#/components/schemas/IgnoredColumns' }
        warnings: { $ref: 'common.yaml#/components/schemas/UploadWarnings' }
        warningReasons: { $ref: 'common.yaml#/components/schemas/UploadWarningReasons' }
        places:
          type: array
          description: Where the duplicate codes already exist. Absent if there are none.
          items:
            type: object
            required: [saleId, itemId, skuId, codes, line]
            properties:
              saleId: { $ref: 'common.yaml#/components/schemas/Id' }
              itemId: { $ref: 'common.yaml#/components/schemas/Id' }
              skuId: { type: [string, 'null'], description: Null until the sale is approved. }
              codes: { type: integer, minimum: 1, description: How many of the duplicates are there. }
              line: { type: integer, minimum: 1, description: The line of the first of them. }
