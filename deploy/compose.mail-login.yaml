# Adds the login by a code in a mail, and mails about orders, to compose.yaml. It needs a mail server of yours.
#   node deploy/make-secrets.mjs
#   openssl rand -hex 24 > deploy/secrets/MAIL_LOGIN_SECRET
#   echo 'smtps://USER:PASSWORD@mail.example.com' > deploy/secrets/SMTP_URL
#   chmod 644 deploy/secrets/MAIL_LOGIN_SECRET deploy/secrets/SMTP_URL
#   MAIL_FROM='Shop <sales@shop.example>' docker compose --file deploy/compose.yaml --file deploy/compose.mail-login.yaml up --build --wait
services:
  gateway:
    secrets: [MAIL_LOGIN_SECRET]
    environment:
      MAIL_LOGIN_SECRET_FILE: /run/secrets/MAIL_LOGIN_SECRET
      # With the addresses of the first operators, staff and merchants log in by mail too.
      STAFF_OPERATORS: ${STAFF_OPERATORS:-}
  notification:
    secrets: [SMTP_URL]
    environment:
      SMTP_URL_FILE: /run/secrets/SMTP_URL
      MAIL_FROM: ${MAIL_FROM:?name the sender of the mails}
      BUYER_MAIL: '{accountId}'
      PUBLIC_URL: http://127.0.0.1:8080
      ORDER_LINK: http://127.0.0.1:8080/#/orders

secrets:
  MAIL_LOGIN_SECRET: { file: secrets/MAIL_LOGIN_SECRET }
  SMTP_URL: { file: secrets/SMTP_URL }
