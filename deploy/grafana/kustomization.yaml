# Here and not in k8s, because Kustomize reads files only below its own folder.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
configMapGenerator:
  - name: floodgate-dashboards
    files:
      - dashboards/drop.json
      - dashboards/opening-minute.json
      - dashboards/outside.json
      - dashboards/queues.json
      - dashboards/service.json
      - dashboards/stock-and-audit.json
    options:
      # The side-car of Grafana's chart looks for it by this label, and for changes by its name.
      disableNameSuffixHash: true
      labels: { grafana_dashboard: '1' }
