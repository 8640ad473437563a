# Checked with actionlint. This workflow has not been run on GitHub yet.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
  workflow_call:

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
          - { os: ubuntu-latest, target: test check }
          - { os: macos-latest, target: test check }
          - { os: ubuntu-latest, target: test-integration }
    steps:
      - uses: actions/checkout@v5
        with: { persist-credentials: false }
      - uses: ./.github/actions/setup
      - run: make ${{ matrix.target }}

  suites:
    uses: ./.github/workflows/suites.yml
    with: { when: pull-request }
