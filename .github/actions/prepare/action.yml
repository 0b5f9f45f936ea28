name: prepare
description: Prepares a job's container for the commands of this repository, after the checkout.

runs:
  using: composite
  steps:
    # The container's user does not own the checkout, and git would refuse to read its history.
    - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      shell: bash
    # Tests install helm, kubectl, an API server of Kubernetes and the newest servers with it.
    - uses: mamba-org/setup-micromamba@v3
      with:
        micromamba-binary-path: /usr/local/bin/micromamba
        init-shell: none
        generate-run-shell: false
