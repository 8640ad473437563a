name: Set up the toolchains
description: Installs the Python, Node, JDK and Rust that the tests use. The Ubuntu image has Maven, Chromium and Firefox.

runs:
  using: composite
  steps:
    - uses: actions/setup-python@v6
      with: { python-version: "3.11" }
    - uses: actions/setup-node@v5
      with: { node-version: 22, package-manager-cache: false }
    # The images' default JDK changes, and the older Kafka releases in the tests do not run on the newest ones.
    - uses: actions/setup-java@v5
      with: { distribution: temurin, java-version: "17" }
    - run: rustup toolchain install --no-self-update
      shell: bash
