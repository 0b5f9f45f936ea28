# Two levels. Each push runs the tests and the drills that it concerns. Each night runs the release check, and the drills
# again on the newest Postgres, Valkey and RabbitMQ.
name: check

on:
  push:
  pull_request:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.ref != 'refs/heads/main' }}

# The commands run as root, because only then do they install Redis, RabbitMQ, Postgres and Chromium. The container is Debian,
# because Ubuntu has Chromium only as a snap.
jobs:
  change:
    if: github.event_name == 'push' || github.event_name == 'pull_request'
    runs-on: ubuntu-24.04
    container:
      image: node:24-bookworm
      # One drill builds and runs the images, which needs namespaces and mounts of its own.
      options: --init --shm-size 1g --privileged
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          fetch-depth: 0
      # The container's user does not own the checkout, and git would refuse to read its history.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      # The drills install helm, an API server of Kubernetes and the newest servers with it.
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
          generate-run-shell: false
      - run: bash .ci/run

  night:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    strategy:
      fail-fast: false
      matrix:
        command: [release-check, drills -- --newest-servers]
    runs-on: ubuntu-24.04
    container:
      image: node:24-bookworm
      # One drill builds and runs the images, which needs namespaces and mounts of its own.
      options: --init --shm-size 1g --privileged
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          fetch-depth: 0
      # The container's user does not own the checkout, and git would refuse to read its history.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      # The drills install helm, an API server of Kubernetes and the newest servers with it.
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
          generate-run-shell: false
      - run: npm run ${{ matrix.command }}
