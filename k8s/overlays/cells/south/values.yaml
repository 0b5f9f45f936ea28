# The addresses of this environment. Each component copies what it needs.
apiVersion: v1
kind: ConfigMap
metadata:
  name: values
  annotations: { config.kubernetes.io/local-config: 'true' } # never sent to the cluster
data:
  shopHost: south.shop.example.com
  operatorsHost: south.operators.example.com
  # The only networks from which the operators' host can be used.
  operatorsNetwork: 10.0.0.0/8
  # The pods of the edge, whose X-Forwarded-For is trusted.
  trustedProxies: 10.0.0.0/8
  # Other sites with <floodgate-sale> on their pages, separated by commas.
  otherOrigins: https://www.example.com
  # The networks of the managed servers, and whether Redis is a cluster.
  rabbitmqNetwork: 10.21.1.0/24
  postgresNetwork: 10.21.2.0/24
  redisNetwork: 10.21.3.0/24
  redisIsCluster: 'true'
  # The OpenID Connect provider: its issuer as its tokens have it, its keys, and the `aud` of tokens for this platform. Others are refused.
  loginIssuer: https://id.example.com/
  loginKeys: https://id.example.com/keys
  tokenAudience: floodgate-storefront
  # If the provider has a private address: its network. This one is the address of no host.
  loginNetwork: 10.0.0.0/32
  # The claim with the roles of staff (people without it are buyers), the claim that names the merchant for whom a person acts,
  # the one with the mail address of a buyer, and the storefront's client id.
  rolesClaim: roles
  merchantClaim: merchant
  mailClaim: email
  storefrontClient: floodgate-storefront
  # What the pages ask for: `email` gives the mail address, `offline_access` renews the login. Remove what your provider does not know.
  loginScope: openid email offline_access
  # Where Stripe sends buyers after the payment.
  paidPage: https://south.shop.example.com/
  # The storefront, which receives the webhooks of payment providers and lets buyers choose how to pay.
  storefront: https://south.shop.example.com
