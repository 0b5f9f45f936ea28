# Runs each part of `npm run release-check` as a job of its own. check.yml explains the container.
name: release check

on:
  workflow_call:
    inputs:
      nightly:
        description: Also run every mutant and the long walks
        type: boolean
        default: false

permissions:
  contents: read

jobs:
  part:
    strategy:
      fail-fast: false
      matrix:
        part: [tests, drills, upgrades, installation, mutants, walks, chaos]
        exclude:
          - part: ${{ !inputs.nightly && 'walks' || '' }}
    runs-on: ubuntu-24.04
    container:
      image: node:26-bookworm
      # Some tests need network namespaces, mounts and cgroups of their own.
      options: --init --shm-size 1g --privileged --cgroupns host
    # The drills are the longest part, at about two hours on two slow cores.
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          fetch-depth: 0
      - uses: ./.github/actions/prepare
      - if: matrix.part == 'tests'
        uses: actions/cache/restore@v6
        with:
          path: .floodgate/ci
          key: ci-${{ github.sha }}
      - run: npm run release-check -- --only ${{ matrix.part }} ${{ inputs.nightly && '--nightly' || '' }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-${{ matrix.part }}
          path: .floodgate/release-check
          include-hidden-files: true
