openapi: 3.1.0
info: { title: Uploaded pictures, version: see package.json }
tags: [{ name: Admin }]

paths:
  /v1/admin/pictures:
    get:
      operationId: listPictures
      x-forward: { to: promotion }
      summary: The pictures of the caller's shop, newest first, and their total size
      x-roles: [merchant]
      x-rights: [manage-sales]
      parameters:
        - { $ref: 'common.yaml#/components/parameters/Limit' }
        - { $ref: 'common.yaml#/components/parameters/Cursor' }
      responses:
        '200':
          description: One page of pictures.
          content: { application/json: { schema: { $ref: '#/components/schemas/PicturePage' } } }
    post:
      operationId: uploadPicture
      summary: Upload a picture for a sale, an item or the shop's logo
      description: |-
        The body is the file: JPEG, PNG, WebP or AVIF, of at most 5 MB (5,242,880 bytes) and 110 megapixels. Its first bytes decide, not the
        `Content-Type`. Export HEIC as JPEG, and GIF or SVG as PNG. The same file again gets the same answer, and counts once.

        Everybody who knows the `url` gets the picture in its format: upright, without metadata, at most 1,600 pixels wide, and with at
        most 12 megapixels. Add `/160.webp`, `/400.webp`, `/800.webp`, `/1200.webp` or `/1600.webp` for a width, and `/share.jpg` for a
        preview. A sale or a profile that names a `url` which its merchant has not uploaded is refused.

        A damaged file gets 415. A picture gets 413 if it has too many pixels, is too long to stay readable, or needs more than 400 MB
        or 20 s of CPU time. While 34 uploads of the merchant are under way at a gateway, the next gets 503.

        The switches `pictures.megabytes-per-merchant` and `pictures.count-per-merchant` limit the total. A picture is removed when no
        sale, draft, proposed change or profile of its merchant has named it for 7 days. Ended sales keep their pictures, and replaced
        ones stay while orders may show them.
      x-roles: [merchant]
      x-rights: [manage-sales]
      requestBody:
        required: true
        x-max-bytes: 5242880
        content: { application/octet-stream: { schema: { type: string } } }
      responses:
        '200':
          description: The picture.
          content: { application/json: { schema: { $ref: '#/components/schemas/Picture' } } }
        '409': { $ref: '#/components/responses/PicturesFull' }

  /v1/admin/pictures/{name}:
    delete:
      operationId: removePicture
      summary: Remove a picture with all its sizes
      description: |-
        All gateways stop serving it within a minute, also if a sale or a profile names it: pages then show a plain tile. Browsers and
        a CDN keep their copies. If another merchant has uploaded the same file, it stays online. An operator removes it for all,
        and a merchant's upload of the same file then gets 403.
      x-roles: [merchant, operator]
      x-rights: [manage-sales]
      parameters: [{ $ref: '#/components/parameters/PictureName' }]
      responses:
        '204':
          description: The picture is removed.
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }

components:
  parameters:
    PictureName:
      name: name
      in: path
      required: true
      description: The last part of the picture's `url`.
      schema: { type: string, maxLength: 100 }

  responses:
    PicturesFull:
      description: With this picture, the merchant's pictures would exceed their total size or number.
      x-codes: [LIMIT_REACHED]
      content:
        application/problem+json:
          schema:
            allOf:
              - { $ref: 'problems.yaml#/components/schemas/Problem' }
              - { type: object, properties: { code: { type: string, enum: [LIMIT_REACHED] } } }

  schemas:
    Picture:
      type: object
      required: [url, type, bytes, uploadedAt]
      properties:
        url:
          {
            type: string,
            description: "A path on the gateway's host, for `imageUrl`, `logoUrl` and lists of pictures.",
          }
        type: { type: string, description: 'Such as `image/jpeg`.' }
        bytes: { type: integer, description: The size of the file at `url`. }
        uploadedAt: { $ref: 'common.yaml#/components/schemas/Timestamp' }
    PicturePage:
      type: object
      required: [items, nextCursor, usedBytes, bytesMax, count, countMax]
      properties:
        items: { type: array, items: { $ref: '#/components/schemas/Picture' } }
        nextCursor: { $ref: 'common.yaml#/components/schemas/NextCursor' }
        usedBytes: { type: integer, description: 'The size of all pictures of the merchant, in all their sizes.' }
        bytesMax: { type: integer, description: The most that they may have. }
        count: { type: integer, description: The number of the merchant's pictures. }
        countMax: { type: integer, description: The highest number that is allowed. }
