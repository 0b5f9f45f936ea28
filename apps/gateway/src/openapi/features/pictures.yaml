openapi: 3.1.0
info: { title: Uploaded pictures, version: see package.json }
tags: [{ name: Admin }]

paths:
  /v1/admin/pictures:
    get:
      operationId: listPictures
      x-forward: { to: promotion }
      summary: List your pictures and their total size, newest first
      x-roles: [merchant]
      x-rights: [manage-sales]
      parameters:
        - { $ref: 'common.yaml#/components/parameters/Limit' }
        - { $ref: 'common.yaml#/components/parameters/Cursor' }
      responses:
        '200':
          description: A page of pictures.
          content: { application/json: { schema: { $ref: '#/components/schemas/PicturePage' } } }
    post:
      operationId: uploadPicture
      summary: Upload a picture for a sale, an item or the shop's logo
      description: |-
        Send the file as the request body: a JPEG, PNG, WebP or AVIF of up to 5 MB (5,242,880 bytes) and 110 megapixels.
        The format is detected from the content, not from `Content-Type`. Convert HEIC to JPEG, and GIF or SVG to PNG.
        Uploading the same file again returns the same picture, which counts only once.

        The `url` is public, and serves the picture in its original format, rotated upright, stripped of metadata and
        limited to 1,600 pixels wide and 12 megapixels. Append `/160.webp`, `/400.webp`, `/800.webp`, `/1200.webp` or
        `/1600.webp` for a specific width, or `/share.jpg` for a link preview. Sales and profiles can't use another
        merchant's uploads.

        Returns 415 for a corrupt file, and 413 if the picture has too many pixels, is too long to stay readable, or
        takes more than 400 MB or 20 seconds of CPU time to process. Returns 503 if the merchant already has 34 uploads
        in progress at the gateway.

        The `pictures.megabytes-per-merchant` and `pictures.count-per-merchant` switches limit the total. A picture is
        deleted once none of its merchant's sales, drafts, proposed changes, sale defaults or profile has used it for seven
        days. Ended sales keep their pictures, and replaced ones remain as long as orders may show them.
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
        All gateways stop serving the picture within a minute, and pages that still use it show a plain tile. Browsers
        and CDNs keep their cached copies. If another merchant uploaded the same file, it stays online. When an operator
        removes it, it is removed for everyone, and uploading it again returns 403.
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
        usedBytes: { type: integer, description: "The storage used by the merchant's pictures, in all sizes." }
        bytesMax: { type: integer, description: The storage limit. }
        count: { type: integer, description: The number of the merchant's pictures. }
        countMax: { type: integer, description: The maximum number of pictures. }
