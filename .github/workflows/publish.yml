# Publishes the version of the chosen branch, if the release check passes: the image and the chart at ghcr.io, and the
# packages at npm. `npm run release` prepares the commit.
# The environment `npm` needs the secret NPM_TOKEN.
name: publish

on:
  workflow_dispatch:
    inputs:
      version:
        description: The version that the branch has, such as 1.2.3
        required: true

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
      - name: Compare the version with the packages, the chart and npm
        id: names
        env:
          VERSION: ${{ inputs.version }}
        run: |
          for found in "$(jq -r .version package.json)" "$(jq -r .version libs/client/package.json)" "$(yq .appVersion k8s/chart/Chart.yaml)"; do
            if [ "$found" != "$VERSION" ]; then
              echo "::error::You asked for $VERSION, but the code says $found. Change the version with npm run release."
              exit 1
            fi
          done
          # The registry of images would let a later commit replace a published version.
          if [ -n "$(npm view "floodgate@$VERSION" version 2> /dev/null)" ]; then
            echo "::error::$VERSION is published already."
            exit 1
          fi
          # Registries accept only small letters.
          {
            echo "version=$VERSION"
            echo "image=ghcr.io/${GITHUB_REPOSITORY,,}"
            echo "charts=oci://ghcr.io/${GITHUB_REPOSITORY_OWNER,,}/charts"
          } >> "$GITHUB_OUTPUT"

  check:
    needs: version
    uses: ./.github/workflows/release-check.yml

  image:
    needs: [version, check]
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
            package=$(tar -xOzf "$file" package/package.json | node -p 'const { name, version } = JSON.parse(fs.readFileSync(0)); name + "@" + version')
            if [ -z "$(npm view "$package" version 2> /dev/null)" ]; then npm publish "$file" --access public; fi
          done
