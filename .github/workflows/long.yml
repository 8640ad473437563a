# Checked with actionlint. This workflow has not been run on GitHub yet.
name: Long tests

on:
  schedule:
    - cron: "17 3 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  suites:
    uses: ./.github/workflows/suites.yml
    with: { when: nightly }
