# Checked with actionlint. This workflow has not been run on GitHub yet.
name: CI

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

env:
  CARGO_INCREMENTAL: "0"

jobs:
  test:
    name: make ${{ matrix.target }} (${{ matrix.os }})
    runs-on: ${{ matrix.os }}
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        include:
          - { os: ubuntu-latest, target: test }
          - { os: macos-latest, target: test }
          - { os: ubuntu-latest, target: test-integration }
    steps:
      - uses: actions/checkout@v5
        with: { persist-credentials: false }
      - uses: actions/setup-python@v6
        with: { python-version: "3.11" }
      - uses: actions/setup-node@v5
        with: { node-version: 20 }
      - run: rustup toolchain install --no-self-update
      # The Ubuntu image has a JDK, Maven and Chromium.
      - run: make ${{ matrix.target }}
      - name: make release-check
        if: matrix.target == 'test-integration' && (github.ref_type == 'tag' || github.event_name == 'workflow_dispatch')
        run: |
          sudo apt-get update -q
          sudo apt-get install -q -y --no-install-recommends musl gcc-mingw-w64-x86-64-win32
          make release-check
