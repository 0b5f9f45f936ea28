# Publishes a version when its tag is pushed: the image and the chart at ghcr.io, and the packages at npm.
# `npm run release` tags only a commit that has passed `npm run release-check`, so no test runs here.
# The environment `npm` needs the secret NPM_TOKEN.
name: publish

on:
  push:
    tags: ['v[0-9]+.[0-9]+.[0-9]+']

permissions:
  contents: read

jobs:
  version:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      version: ${{ steps.names.outputs.version }}
      image: ${{ steps.names.outputs.image }}
      charts: ${{ steps.names.outputs.charts }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Compare the tag with the packages and the chart
        id: names
        run: |
          version=${GITHUB_REF_NAME#v}
          for found in "$(jq -r .version package.json)" "$(jq -r .version libs/client/package.json)" "$(yq .appVersion k8s/chart/Chart.yaml)"; do
            if [ "$found" != "$version" ]; then
              echo "::error::The tag says $version, but the code says $found. Make tags with npm run release."
              exit 1
            fi
          done
          # Registries accept only small letters.
          {
            echo "version=$version"
            echo "image=ghcr.io/${GITHUB_REPOSITORY,,}"
            echo "charts=oci://ghcr.io/${GITHUB_REPOSITORY_OWNER,,}/charts"
          } >> "$GITHUB_OUTPUT"

  image:
    needs: version
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: read
      packages: write
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      # No emulator is needed, because the last stage of the Dockerfile runs no command.
      - uses: docker/setup-buildx-action@v3
      - uses: docker/login-action@v3
        with:
          registry: ghcr.io
          username: ${{ github.actor }}
          password: ${{ github.token }}
      - uses: docker/build-push-action@v6
        with:
          context: .
          file: deploy/image/Dockerfile
          platforms: linux/amd64,linux/arm64
          tags: ${{ needs.version.outputs.image }}:${{ needs.version.outputs.version }}
          build-args: |
            VERSION=${{ needs.version.outputs.version }}
            REVISION=${{ github.sha }}
            SOURCE=${{ github.server_url }}/${{ github.repository }}
          sbom: true
          provenance: mode=max
          push: true

  chart:
    needs: [version, image]
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: read
      packages: write
    env:
      IMAGE: ${{ needs.version.outputs.image }}
      CHARTS: ${{ needs.version.outputs.charts }}
      VERSION: ${{ needs.version.outputs.version }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: azure/setup-helm@v4
        with:
          version: v4.2.0
      - name: Package the chart, with the published image as its default
        run: |
          yq --inplace '.image.repository = strenv(IMAGE)' k8s/chart/values.yaml
          helm lint --strict k8s/chart --values k8s/chart/examples/full.yaml
          helm package k8s/chart
      - name: Push the chart
        env:
          TOKEN: ${{ github.token }}
        run: |
          helm registry login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<< "$TOKEN"
          helm push "floodgate-$VERSION.tgz" "$CHARTS"

  # Last, because npm never accepts a version twice.
  packages:
    needs: chart
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    environment: npm
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 24
          package-manager-cache: false
      - run: npm run package
      - name: Publish the packages that an earlier attempt has not published
        env:
          NPM_TOKEN: ${{ secrets.NPM_TOKEN }}
        run: |
          registry=$(npm config get registry)
          npm config set "${registry#*:}:_authToken" "$NPM_TOKEN"
          for file in ./floodgate-*.tgz; do
            package=$(tar -xOzf "$file" package/package.json | jq -r '"\(.name)@\(.version)"')
            if [ -z "$(npm view "$package" version 2> /dev/null)" ]; then npm publish "$file" --access public; fi
          done
