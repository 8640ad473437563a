# `make help` lists the main targets, and CONTRIBUTING.md describes them. Each one builds what it needs, and none installs system packages.
# Keep this file compatible with GNU make 3.81, which macOS ships.

PYTHON ?= python3
VENV := .venv
BIN := $(VENV)/bin
export PYTHON
# The tests start the command hundreds of times, which is much slower without cached bytecode.
unexport PYTHONDONTWRITEBYTECODE
# Cargo schedules its own jobs. Otherwise it would warn that it cannot reach make's job server.
export CARGO_MAKEFLAGS :=
# The calculator's tests open many pages, which takes a third less time in Chromium's headless shell.
# It is exported because a sub-make cannot tell the default CHROMIUM from one that the user set.
export CALCULATOR_BROWSER := $(or $(CALCULATOR_BROWSER),$(CHROMIUM),$(shell command -v chromium-headless-shell))
export CHROMIUM := $(or $(CHROMIUM),$(shell command -v chromium || command -v chromium-browser || command -v google-chrome))
export FIREFOX := $(or $(FIREFOX),$(shell command -v firefox-esr || command -v firefox))

.DEFAULT_GOAL := demo
include tools/build.mk

.PHONY: help demo sandbox calculator console docs install-go install-jvm clean

help:
	@cat tools/make-help.txt

demo: python-quick
	@$(BIN)/python examples/demo.py

sandbox:
	@echo "The sandbox needs Rust, Python, JDK 17, Maven, 3 GB of memory and 1 GB of disk. Its first run downloads Kafka."
	@tools/need rust python java
	@$(MAKE) --silent --no-print-directory python-quick
	@$(MAKE) --silent --no-print-directory $(VENV)/sandbox.group
	@tests/conformance/kafka/run classpath >/dev/null
	@exec $(BIN)/python tests/live/sandbox.py target/sandbox

calculator: calculator-built
	cd examples/calculator && npx vite preview --host 127.0.0.1

# Previews topics on a snapshot, or creates them on a cluster: make console BOOTSTRAP=localhost:9092
console: $(BUILT)/console
	node examples/console/server.js $(BOOTSTRAP)

docs: $(BUILT)/docs

install-go:
	@tools/install-go "$(PROJECT)"

install-jvm: jvm
	mvn -q -B -f bindings-wasm/jvm/pom.xml install -DskipTests -Drevision="$$(tools/version)"
	@echo "Installed podstripe:podstripe:$$(tools/version) in the local Maven repository."

clean:
	rm -rf target dist $(VENV) bindings-wasm/dist bindings-wasm/jvm/target tests/conformance/kafka/target

# Runs two targets at a time and reports every failure. Callers install Python and npm packages first, because neither
# package manager supports concurrent runs. Where make can, it keeps the output of each target together.
IN_PARALLEL := --no-print-directory --jobs=2 --keep-going $(if $(filter output-sync,$(.FEATURES)),-Otarget)

# Static checks.
.PHONY: check lint lint-rust lint-python lint-js lint-generated test-no-std generate public-api

check:
	@tools/need rust python node
	$(MAKE) $(IN_PARALLEL) $(VENV)/check.group npm-tools
	$(MAKE) $(IN_PARALLEL) lint test-no-std

lint: lint-rust lint-python lint-js lint-generated

lint-rust: $(VENV)/check.group
	@tools/need rust
	@tools/rust-target wasm32-unknown-unknown
	cargo fmt --check
	cargo clippy -q --workspace --exclude podstripe-wasm --exclude podstripe-portable --exclude podstripe-bindgen --all-targets -- -D warnings
	cargo clippy -q -p podstripe-portable -p podstripe-wasm --target wasm32-unknown-unknown -- -D warnings
	cargo clippy -q -p podstripe-wasm --no-default-features --features place,blast-radius --target wasm32-unknown-unknown -- -D warnings
	cargo clippy -q -p podstripe-wasm --no-default-features --features create --target wasm32-unknown-unknown -- -D warnings
	cargo run -q -p podstripe-public-api
	$(PYTHON) tools/acyclic.py
	RUSTDOCFLAGS="-D warnings" cargo doc -q --no-deps -p podstripe-placement -p podstripe --target-dir target/site-rust
	$(BIN)/cargo-deny --locked check licenses bans sources

PYTHON_FOLDERS := bindings-python tests examples tools/site tools/generate \
  tools/install_wheel.py tools/suites.py tools/test_features.py tools/test_need.py tools/test_suites.py
lint-python: $(VENV)/check.group npm-tools
	$(BIN)/ruff check $(PYTHON_FOLDERS)
	$(BIN)/ruff format --check $(PYTHON_FOLDERS)
	$(BIN)/mypy
	$(BIN)/mypy --follow-imports=silent tests/live/sandbox.py tests/live/deploy_broker.py
	PYTHONPATH=bindings-python/python $(BIN)/lint-imports --no-cache
	tools/npm/node_modules/.bin/pyright --project examples

lint-js: npm-tools
	tools/lint-js

lint-generated: $(VENV)/check.group npm-tools
	$(BIN)/python tools/generate/generate.py --check

test-no-std:
	tests/no_std/run

# Regenerates every committed file that is derived from the core's types or the command's help.
generate: $(VENV)/check.group npm-tools public-api
	$(BIN)/python tools/generate/generate.py
	$(MAKE) --no-print-directory python
	$(BIN)/python tools/site/commands.py

public-api:
	cargo run -q -p podstripe-public-api -- --write

# The tests that need only Rust, Python and Node, on development builds.
.PHONY: test test-rust test-python test-js test-vectors test-parity test-promised test-exhaustive

# Cargo builds one thing at a time. So pip runs while it compiles the core, and the Python tests while it compiles the rest.
test:
	@tools/need rust python node
	$(MAKE) $(IN_PARALLEL) $(VENV)/test.group $(BUILT)/conformance
	$(MAKE) --no-print-directory python
	$(MAKE) $(IN_PARALLEL) js test-python test-rust test-js test-parity test-promised test-vectors

test-rust:
	@tools/need rust
	cargo test -q -- --skip exhaustive_

test-python: $(VENV)/test.group python
	$(BIN)/pytest -q -n auto --dist worksteal -m "not (integration or exhaustive or slow)" bindings-python/tests tools

test-js: js
	tests/js/run

# The command, the cluster object and the older functions agree, no input loses a fact, and no harmful change is fine.
PARITY := tests/parity tests/matrix tests/verdicts
test-parity: $(VENV)/test.group python js
	$(BIN)/pytest -q -m "not (exhaustive or slow)" $(PARITY)

# The programs of the 0.7 manual. `make test-readme` has those that need a compiler or a type checker.
test-promised: $(VENV)/test.group python js
	$(BIN)/pytest -q -n auto -m "not compiled" tests/readme/test_promised.py

# The matrices and large inputs that `make test` leaves out. Only those of the Python package have timeouts.
.PHONY: test-exhaustive-rust test-exhaustive-python test-exhaustive-parity
test-exhaustive: test-exhaustive-rust test-exhaustive-python test-exhaustive-parity

test-exhaustive-rust:
	@tools/need rust
	cargo test -q --test it exhaustive_

test-exhaustive-python: $(VENV)/test.group python
	$(BIN)/pytest -q -m "exhaustive and not slow" bindings-python/tests

test-exhaustive-parity: $(VENV)/test.group python js
	$(BIN)/pytest -q -m "exhaustive and not slow" $(PARITY)

DIR ?= tests/vectors
test-vectors: python js $(BUILT)/conformance
	@tests/conformance/run --basic "$(DIR)"

# The rest of `.ci/run`: one pass with Kafka, Chromium and the installed packages. They need neither Go nor the JVM module.
.PHONY: test-integration test-live test-built test-browser test-calculator test-command test-npm-packages kafka-diff-basic

# Selects the live, fleet and packaging tests by their pytest markers. The default is all of them.
MARKS :=
# The live tests run the command as a user has installed it.
LIVE_TEST = $(WITH_INSTALLED) $(BIN)/pytest --disable-warnings --durations=20

test-integration:
	$(MAKE) test-live
	$(MAKE) test-built

# Each command that changes a cluster, once.
test-live: $(VENV)/test.group python python-installed js
	@tools/need java
	tools/npm-install tests/live/js
	$(LIVE_TEST) -m landing $(SHARED_CLUSTER_TESTS)

# The longest tests come first, so that both cores are busy until the end.
test-built: $(VENV)/test.group python js npm-tools
	@tools/need java chromium
	for folder in examples/calculator tests/packaging/npm; do tools/npm-install $$folder || exit 1; done
	$(MAKE) $(IN_PARALLEL) python-installed calculator-built NATIVE=dev
	$(MAKE) $(IN_PARALLEL) test-calculator test-npm-packages test-browser kafka-diff-basic test-command NATIVE=dev N=500

test-browser: js-release
	@tools/need chromium
	$(WITH_RELEASE) tests/js/run --browser
	node tools/wasm-size.mjs $(NPM_RELEASE)/podstripe

# The two halves are separate targets, so that make can run them side by side.
CALCULATOR_TEST = cd examples/calculator && CHROMIUM="$(or $(CALCULATOR_BROWSER),$(CHROMIUM))" \
  node --test --test-reporter=spec --test-concurrency=1
# The files that `make suite-calculator` runs instead.
CALCULATOR_MATRICES := $(patsubst %,test/browser/%.test.mjs,access large)
CALCULATOR_FILES := $(filter-out $(CALCULATOR_MATRICES) test/browser/firefox.test.mjs,\
  $(patsubst examples/calculator/%,%,$(wildcard examples/calculator/test/*/*.test.mjs)))
.PHONY: test-calculator-1 test-calculator-2
test-calculator: test-calculator-1 test-calculator-2
test-calculator-1 test-calculator-2: test-calculator-%: calculator-built python
	@tools/need chromium
	$(CALCULATOR_TEST) --test-shard=$*/2 $(sort $(CALCULATOR_FILES))

test-npm-packages: npm-tools npm-packages
	@tools/need chromium
	tests/packaging/npm/run

# The examples of docs/commands.md, without constraints.txt: make test-command VERSIONS=lowest
test-command: $(VENV)/test.group python python-installed
	$(WITH_INSTALLED) $(BIN)/pytest -q tests/packaging/test_installed_command.py

# Compares the engines of `make test` with Kafka's jars on random cases.
N ?= 5000
SEED ?= 1
kafka-diff-basic: python js $(BUILT)/conformance
	@$(BIN)/python tests/conformance/python/kafka_diff.py "$(N)" "$(SEED)" target/kafka-diff --basic

include tools/suites.mk

# Live experiments, which together take hours. CLUSTERS_AT_ONCE clusters run side by side.
.PHONY: kafka-applications kafka-builds kafka-enforce kafka-soaks kafka-containment kafka-leader-canary kafka-upgrade synthetic-soaks
CLUSTERS_AT_ONCE ?= 1
LONG_RUN = $(BIN)/pytest --disable-warnings -n $(CLUSTERS_AT_ONCE)
kafka-applications kafka-builds kafka-enforce kafka-soaks kafka-containment kafka-leader-canary kafka-upgrade: $(VENV)/test.group python jvm

# RECORD_TRACES=1 also records tests/traces.
kafka-applications:
	$(LONG_RUN) -rP tests/live/long/test_applications.py

kafka-builds:
	$(LONG_RUN) tests/live/long/test_bad_builds.py

kafka-enforce:
	$(LONG_RUN) -rP tests/live/long/test_enforce_faults.py

kafka-soaks:
	$(LONG_RUN) -rP tests/live/long/test_good_builds.py

kafka-containment:
	$(LONG_RUN) -rP tests/live/long/test_containment.py
	$(LONG_RUN) -rP tests/live/long/test_pod_or_leader.py

kafka-leader-canary:
	$(LONG_RUN) -rP tests/live/long/test_three_brokers.py

kafka-upgrade:
	$(LONG_RUN) tests/live/production/long_runs.py

# The error rates of the probe's verdict.
synthetic-soaks:
	APPLY_RUNS=10000 cargo test -q --release --test it -- execute::soaks execute::holds --ignored --nocapture

# Builds and checks the packages for every platform. Nothing is uploaded. Each part also runs alone.
RELEASE_PARTS := release-rust release-python release-npm release-hosts release-kafka release-list
.PHONY: release-check $(RELEASE_PARTS) msrv test-bundlers test-wheels

# GitHub runs the suites as jobs of their own, and passes an empty LONG.
LONG := test-long
release-check:
	@tools/need rust python node java chromium firefox musl mingw
	for part in $(LONG) $(RELEASE_PARTS); do $(MAKE) $$part || exit 1; done

release-rust: $(VENV)/test.group npm-tools msrv crates
	$(BIN)/cargo-deny --locked check licenses bans sources
	$(BIN)/pytest -q $(addprefix tests/packaging/test_,crates.py new_field.py version.py install.py::test_cargo)

release-python: $(VENV)/release.group python-release test-wheels
	$(BIN)/pytest -q tests/packaging/test_python.py
	$(BIN)/pytest -q $(INSTALL_TESTS) -k pip
	$(BIN)/twine check --strict dist/*.tar.gz dist/wheels/*.whl

# Takes every test of an installation that no other part has.
release-npm: $(VENV)/release.group test-npm-packages test-bundlers addons
	$(BIN)/pytest -q tests/packaging/test_addons.py $(INSTALL_TESTS) -k "not (pip or test_cargo or test_go or test_maven)"

release-hosts: $(VENV)/test.group lint-go test-go test-jvm
	$(BIN)/pytest -q $(addprefix tests/packaging/test_install.py::,test_go test_maven)

release-kafka:
	$(MAKE) kafka-releases KAFKA_RELEASES="2.8.2-zookeeper 3.9.1-zookeeper"

release-list: $(VENV)/release.group packages wheels addons crates
	$(BIN)/python tools/release.py

msrv:
	tools/msrv

test-bundlers: npm-packages
	@tools/need chromium
	tests/packaging/npm/run --bundlers

test-wheels: wheels
	@tools/need musl
	$(BIN)/pytest -q tests/packaging/test_wheels.py

# Benchmarks, on release builds, and other tools.
.PHONY: moves bench bench-placement bench-wasm bench-memory bench-cli bench-advice bench-chain bench-creating bench-live bench-traffic bench-fleet bench-calculator wasm-size lighthouse calculator-pictures fuzz

bench: bench-placement
	cargo bench -p podstripe
	$(BIN)/python tests/bench/report.py target/criterion

ROUNDS ?= 11
bench-placement: $(VENV)/test.group python-release js-release go jvm
	cargo bench -q -p podstripe --bench placement --no-run
	tools/go -C bindings-wasm/go build -o "$(CURDIR)/target/bench-go" ../../tests/bench/engines/place.go
	tests/conformance/kafka/run classpath >/dev/null
	$(WITH_RELEASE) $(BIN)/python tests/bench/placement.py $(ROUNDS)

bench-wasm: js-release
	@tools/need chromium
	$(WITH_RELEASE) node tests/bench/wasm.mjs $(ROUNDS)

bench-memory: $(BUILT)/wasm-release
	for topics in 500 2000 8000; do $(WITH_RELEASE) node tests/bench/memory.mjs $$topics || exit 1; done

moves: $(VENV)/integration.group python python-release
	$(WITH_RELEASE) $(BIN)/python examples/python/moves_table.py tests/bench/planners.md

PARTITIONS ?= 200000
bench-cli: python python-release js-release
	mkdir -p target/large
	$(WITH_RELEASE) $(BIN)/python tests/bench/large.py target/large
	$(WITH_RELEASE) PATH="$(CURDIR)/$(BIN):$$PATH" $(BIN)/python tests/bench/cli.py target/large
	$(WITH_RELEASE) PATH="$(CURDIR)/$(BIN):$$PATH" $(BIN)/python tests/bench/snapshots.py target/large $(PARTITIONS)

# OLDER is a folder with another build of the Python package to compare with.
bench-advice: python python-release
	$(WITH_RELEASE) $(BIN)/python tests/bench/advice.py $(OLDER)

bench-chain: python python-release $(BUILT)/wasm-release
	$(WITH_RELEASE) $(BIN)/python tests/bench/chain.py target/large $(ROUNDS)

bench-creating: python python-release
	mkdir -p target/large
	$(WITH_RELEASE) $(BIN)/python tests/bench/scorecard.py
	$(WITH_RELEASE) $(BIN)/python tests/bench/jobs.py
	$(WITH_RELEASE) $(BIN)/python tests/bench/creating.py target/large

bench-live: $(VENV)/test.group python jvm
	$(BIN)/python -W ignore tests/bench/live_creation.py
	$(BIN)/python -W ignore tests/bench/live_cluster.py

bench-traffic: $(VENV)/test.group python-release
	$(WITH_RELEASE) $(BIN)/python tests/bench/traffic.py $(PARTITIONS)

CLUSTERS ?= 500
bench-fleet: $(VENV)/integration.group python python-release
	$(WITH_RELEASE) $(BIN)/python tests/bench/fleet.py target/fleet $(CLUSTERS)

bench-calculator: calculator-built
	@tools/need chromium
	cd examples/calculator && node --test --test-reporter=spec bench/speed.mjs
	@echo "The page, gzipped: $$(( $$(find examples/calculator/dist -type f -exec gzip -9nc {} + | wc -c) / 1024 )) KB"

# Breaks the size of the WebAssembly down by module.
wasm-size: $(BUILT)/wasm-release
	node tools/wasm-size.mjs $(NPM_RELEASE)/podstripe --parts

lighthouse: calculator-built
	@tools/need chromium
	tools/npm-install tools/lighthouse
	node tools/lighthouse/run.mjs

calculator-pictures: calculator-built
	@tools/need chromium
	node examples/calculator/screenshots.mjs

fuzz:
	tests/fuzz/run
