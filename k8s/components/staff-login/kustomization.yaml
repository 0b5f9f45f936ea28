apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
# After ../mail. Staff and merchants on the staff list log in with a code in a mail. It works with and without ../identity.
replacements:
  - source: { kind: ConfigMap, name: values, fieldPath: data.staffOperators }
    targets:
      - select: { kind: Deployment, name: gateway }
        options: { create: true }
        fieldPaths: ['spec.template.spec.containers.0.env.[name=STAFF_OPERATORS].value']
