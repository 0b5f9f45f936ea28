# Publishes the version of the chosen branch, if the release check passes: the image and the chart at ghcr.io, and the
# packages at npm. `npm run release` prepares the commit.
# npm must know this file and the environment `npm` as a trusted publisher: docs/understand/contributing.md#publish-to-npm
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
      - uses: actions/checkout@v7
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
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      # No emulator is needed, because the last stage of the Dockerfile runs no command.
      - uses: docker/setup-buildx-action@v4
      - uses: docker/login-action@v4
        with:
          registry: ghcr.io
          username: ${{ github.actor }}
          password: ${{ github.token }}
      - uses: docker/build-push-action@v7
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
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: azure/setup-helm@v5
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

  # A separate job, so that the build's dependencies never run with the right to publish.
  pack:
    needs: [version, check]
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          package-manager-cache: false
      - run: npm run package
      - uses: actions/upload-artifact@v7
        with:
          name: packages
          path: floodgate-*.tgz
          if-no-files-found: error

  # Last, because npm never accepts a version twice.
  packages:
    needs: [chart, pack]
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    environment: npm
    permissions:
      id-token: write
    steps:
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          package-manager-cache: false
      - uses: actions/download-artifact@v8
        with:
          name: packages
      - name: Publish the packages that an earlier attempt has not published
        run: |
          for file in "$PWD"/floodgate-*.tgz; do
            cd "$(mktemp -d)"
            tar -xzf "$file" --strip-components 1
            package=$(node -p 'const { name, version } = require("./package.json"); name + "@" + version')
            if [ -n "$(npm view "$package" version 2> /dev/null)" ]; then continue; fi
            # npm requires the package to name the repository that publishes it.
            npm pkg set repository.type=git "repository.url=git+$GITHUB_SERVER_URL/$GITHUB_REPOSITORY.git"
            npm publish --access public --ignore-scripts || {
              echo "::error::npm refused $package. Is this workflow its trusted publisher? See docs/understand/contributing.md#publish-to-npm"
              exit 1
            }
          done
