# The addresses of this environment. Each component copies what it needs.
apiVersion: v1
kind: ConfigMap
metadata:
  name: values
  annotations: { config.kubernetes.io/local-config: 'true' } # never sent to the cluster
data:
  shopHost: shop.example.com
  operatorsHost: operators.example.com
  # The only networks from which the operators' host can be used, separated by commas: the public addresses of your offices.
  operatorsNetwork: 198.51.100.0/24
  # The pods of the ingress controller, whose X-Forwarded-For is trusted.
  trustedProxies: 10.0.0.0/8
  # Other sites with <floodgate-sale> on their pages, separated by commas.
  otherOrigins: https://www.example.com
  # The class of your ingress controller, and its namespace. If a load balancer sends requests straight to the pods: its network.
  ingressClass: traefik
  ingressNamespace: traefik
  ingressNetwork: 10.0.0.0/32
  # The network of Postgres, RabbitMQ and Redis, and whether Redis is a cluster.
  serversNetwork: 10.20.0.0/16
  redisIsCluster: 'false'
  # The sender of mails, the page with a buyer's orders, and the time zone of buyers who have chosen none.
  mailFrom: shop@example.com
  ordersPage: https://shop.example.com/#/orders
  buyerTimeZone: Europe/Berlin
  # If the mail server has a private address: its network. This one is the address of no host.
  mailNetwork: 10.0.0.0/32
  # The mail addresses of the first operators, separated by commas. They add all other staff and merchants in the console.
  staffOperators: ann@example.com
  # If your shop signs tokens for its buyers: the claim with the mail address.
  mailClaim: email
  # Where your team reads the files of this repository, with a slash at the end. Alerts link to the runbooks there.
  repositoryFiles: https://git.example.com/floodgate/blob/main/
  # Where Stripe sends buyers after the payment.
  paidPage: https://shop.example.com/
  # The storefront, which receives the webhooks of payment providers and lets buyers choose how to pay.
  storefront: https://shop.example.com
