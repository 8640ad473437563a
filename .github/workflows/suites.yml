# Runs suites of tools/suites.toml as parallel jobs. Checked with actionlint, and not yet run on GitHub.
name: Suites

on:
  workflow_call:
    inputs:
      when:
        description: The suites to run, `pull-request` or `nightly`.
        type: string
        required: true

permissions:
  contents: read

env:
  CARGO_INCREMENTAL: "0"

jobs:
  list:
    runs-on: ubuntu-latest
    timeout-minutes: 5
    outputs:
      suites: ${{ steps.table.outputs.suites }}
    steps:
      - uses: actions/checkout@v5
        with: { persist-credentials: false }
      - id: table
        env:
          WHEN: ${{ inputs.when }}
        run: |
          suites=$(python3 tools/suites.py --matrix "$WHEN")
          echo "suites=$suites" >> "$GITHUB_OUTPUT"

  suite:
    name: make suite-${{ matrix.suite }}
    needs: list
    runs-on: ubuntu-latest
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        suite: ${{ fromJSON(needs.list.outputs.suites) }}
    steps:
      - uses: actions/checkout@v5
        with: { persist-credentials: false }
      - uses: ./.github/actions/setup
      - run: make suite-${{ matrix.suite }}
