# The addresses of this environment. Each component copies what it needs.
apiVersion: v1
kind: ConfigMap
metadata:
  name: values
  annotations: { config.kubernetes.io/local-config: 'true' } # never sent to the cluster
data:
  shopHost: shop.staging.example.com
  operatorsHost: operators.staging.example.com
  # The only networks from which the operators' host can be used.
  operatorsNetwork: 10.0.0.0/8
  # The pods of the edge, whose X-Forwarded-For is trusted.
  trustedProxies: 10.0.0.0/8
  # Other sites with <floodgate-sale> on their pages, separated by commas.
  otherOrigins: https://www.staging.example.com
  # Any S3 service: its bucket and its address.
  backupBucket: s3://floodgate-staging-backups
  backupEndpoint: https://s3.eu-central-1.amazonaws.com
  # Only for the component `recovery`: the cluster of Postgres whose backup is restored, and the name of the new one.
  restoredFrom: postgres
  restoredAs: postgres-2
  # The OpenID Connect provider: its issuer as its tokens have it, its keys, and the `aud` of tokens for this platform. Others are refused.
  loginIssuer: https://id.staging.example.com/
  loginKeys: https://id.staging.example.com/keys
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
  paidPage: https://shop.staging.example.com/
  # The storefront, which receives the webhooks of payment providers and lets buyers choose how to pay.
  storefront: https://shop.staging.example.com
