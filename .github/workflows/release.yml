# Builds and publishes the packages of a version tag. Checked with actionlint, and not yet run on GitHub.
# "Releasing" in CONTRIBUTING.md lists what a maintainer must set up.
name: Release

on:
  push:
    tags: ["v[0-9]*"]
  # A manual run builds and checks the packages, and publishes nothing.
  workflow_dispatch:

permissions:
  contents: read

env:
  CARGO_INCREMENTAL: "0"

jobs:
  ci:
    uses: ./.github/workflows/ci.yml

  nightly:
    uses: ./.github/workflows/suites.yml
    with: { when: nightly }

  # The rest of `make release-check`, whose suites run in the two jobs above. All of it would come close to GitHub's limit
  # of six hours. This job runs third-party build scripts and tests, so it cannot request a publishing token.
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v5
        with: { persist-credentials: false }
      - name: Check the tag against the version and the changelog
        if: github.event_name == 'push'
        run: tools/check-tag "$GITHUB_REF_NAME"
      - uses: ./.github/actions/setup
      - run: |
          sudo apt-get update -q
          sudo apt-get install -q -y --no-install-recommends musl gcc-mingw-w64-x86-64-win32
      - run: make release-check LONG=
      - uses: actions/upload-artifact@v7
        with: { name: packages, path: dist/publish, if-no-files-found: error }

  # Each job below skips what is already published, so it can be run again after a partial upload.
  pypi:
    if: github.event_name == 'push'
    needs: [ci, nightly, build]
    runs-on: ubuntu-latest
    environment: release
    permissions: { id-token: write }
    steps:
      - uses: actions/download-artifact@v8
        with: { name: packages }
      - uses: pypa/gh-action-pypi-publish@release/v1
        with: { packages-dir: pypi, skip-existing: true }

  npm:
    if: github.event_name == 'push'
    needs: [ci, nightly, build]
    runs-on: ubuntu-latest
    environment: release
    permissions: { id-token: write }
    steps:
      - uses: actions/download-artifact@v8
        with: { name: packages }
      # Trusted publishing needs npm 11.5.1, which Node 24 includes.
      - uses: actions/setup-node@v5
        with: { node-version: 24, package-manager-cache: false }
      - name: Publish in dependency order
        run: |
          for file in ./npm/*.tgz; do
            package=$(tar -xzOf "$file" package/package.json | jq -r '.name + "@" + .version')
            if [ -z "$(npm view "$package" version 2>/dev/null)" ]; then npm publish "$file"; fi
          done

  # Cargo cannot upload an existing archive. It packs the same commit again, and the build job has compiled that package.
  crates:
    if: github.event_name == 'push'
    needs: [ci, nightly, build]
    runs-on: ubuntu-latest
    environment: release
    permissions: { contents: read, id-token: write }
    steps:
      - uses: actions/checkout@v5
        with: { persist-credentials: false }
      - run: rustup toolchain install --no-self-update
      - uses: rust-lang/crates-io-auth-action@v1
        id: auth
      - name: Publish in dependency order
        env:
          CARGO_REGISTRY_TOKEN: ${{ steps.auth.outputs.token }}
        run: |
          for crate in podstripe-placement podstripe-snapshot podstripe; do
            cargo info --registry crates-io "$crate@$(tools/version)" >/dev/null 2>&1 ||
              cargo publish --locked --no-verify -p "$crate"
          done
