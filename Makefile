# CONTRIBUTING.md describes the targets. Each one builds what it needs, and none installs system packages.
# Keep this file compatible with GNU make 3.81, which macOS ships.

PYTHON ?= python3
VENV := .venv
BIN := $(VENV)/bin
export PYTHON
# The tests start the command hundreds of times, which is much slower without cached bytecode.
unexport PYTHONDONTWRITEBYTECODE
# Cargo schedules its own jobs. Otherwise it would warn that it cannot reach make's job server.
export CARGO_MAKEFLAGS :=
# The calculator's tests open hundreds of pages, which takes a third less time in Chromium's headless shell.
# It is exported because a sub-make cannot tell the default CHROMIUM from one that the user set.
export CALCULATOR_BROWSER := $(or $(CALCULATOR_BROWSER),$(CHROMIUM),$(shell command -v chromium-headless-shell))
export CHROMIUM := $(or $(CHROMIUM),$(shell command -v chromium || command -v chromium-browser || command -v google-chrome))
export FIREFOX := $(or $(FIREFOX),$(shell command -v firefox-esr || command -v firefox))

.DEFAULT_GOAL := demo
include tools/build.mk

.PHONY: demo sandbox calculator console docs install-go install-jvm clean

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

# Static checks and the compatibility check.
.PHONY: check lint lint-rust lint-python lint-js lint-generated test-no-std test-compat generate public-api

# test-compat runs after lint, because both write rustdoc's JSON to the same file.
check:
	@tools/need rust python node
	$(MAKE) $(IN_PARALLEL) $(VENV)/check.group npm-tools
	$(MAKE) $(IN_PARALLEL) lint test-no-std
	$(MAKE) --no-print-directory test-compat

lint: lint-rust lint-python lint-js lint-generated

lint-rust: $(VENV)/check.group
	@tools/need rust
	@tools/rust-target wasm32-unknown-unknown
	cargo fmt --check
	cargo clippy -q --workspace --exclude podstripe-wasm --exclude podstripe-portable --exclude podstripe-bindgen --all-targets -- -D warnings
	cargo clippy -q -p podstripe-portable -p podstripe-wasm --target wasm32-unknown-unknown -- -D warnings
	cargo clippy -q -p podstripe-wasm --no-default-features --features place,blast-radius --target wasm32-unknown-unknown -- -D warnings
	cargo run -q -p podstripe-public-api
	$(PYTHON) tools/acyclic.py
	RUSTDOCFLAGS="-D warnings" cargo doc -q --no-deps -p podstripe-placement -p podstripe --target-dir target/site-rust
	$(BIN)/cargo-deny --locked check licenses bans sources

PYTHON_FOLDERS := bindings-python tests examples tools/site tools/compat tools/generate tools/test_features.py tools/test_need.py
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

# Fails if part of the released interface is gone or has changed.
test-compat: python npm-tools
	$(BIN)/python tools/compat/check.py

# Regenerates every committed file that is derived from the core's types or the command's help.
generate: $(VENV)/check.group npm-tools public-api
	$(BIN)/python tools/generate/generate.py
	$(MAKE) --no-print-directory python
	$(BIN)/python tools/site/commands.py

public-api:
	cargo run -q -p podstripe-public-api -- --write

# The tests that need only Rust, Python and Node, on development builds.
.PHONY: test test-rust test-python test-js test-vectors test-parity

# Cargo builds one thing at a time. So pip runs while it compiles the core, and the Python tests while it compiles the rest.
test:
	@tools/need rust python node
	$(MAKE) $(IN_PARALLEL) $(VENV)/test.group $(BUILT)/conformance
	$(MAKE) --no-print-directory python
	$(MAKE) $(IN_PARALLEL) js test-python test-rust test-js test-parity test-vectors

test-rust:
	@tools/need rust
	cargo test -q

test-python: $(VENV)/test.group python
	$(BIN)/pytest -q -n auto --dist worksteal -m "not integration and not slow" bindings-python/tests tools

test-js: js
	tests/js/run

# The command, the cluster object and the older functions agree, no input loses a fact, and no harmful change is fine.
test-parity: $(VENV)/test.group python js
	$(BIN)/pytest -q -m "not slow" tests/parity tests/matrix tests/verdicts

DIR ?= tests/vectors
test-vectors: python js $(BUILT)/conformance
	@tests/conformance/run --basic "$(DIR)"

# One test of each feature that needs Kafka, a browser, another host or a package manager.
.PHONY: test-integration test-live test-built prepared installed test-browser test-calculator lint-go test-go \
  test-jvm test-fleet test-readme test-packages test-npm-packages test-other-packages test-install test-source-install \
  live-suites beside-live-suites engines vectors kafka-diff kafka-live kafka-releases test-console test-sandbox

# Selects the live, fleet and packaging tests by their pytest markers. The default is all of them.
MARKS :=
QUICK := NATIVE=dev MARKS="not slow and not release"

test-integration:
	$(MAKE) test-live
	$(MAKE) test-built

# The live tests often wait, but their timeouts assume that a core is free when they need one. So only work without
# timeouts runs beside them, at the lowest priority.
test-live: prepared
	$(MAKE) $(IN_PARALLEL) --jobs=3 live-suites beside-live-suites $(QUICK) \
	  BESIDE="packages $(BUILT)/console docs test-source-install lint-go test-other-packages"
	$(MAKE) test-console

test-built: prepared
	$(MAKE) $(IN_PARALLEL) engines test-calculator test-install test-browser test-go test-jvm test-fleet test-readme \
	  test-npm-packages vectors kafka-diff $(QUICK) N=500

live-suites:
	$(MAKE) kafka-live
	$(MAKE) test-sandbox
	$(MAKE) kafka-releases

beside-live-suites:
	nice -n 19 $(MAKE) $(BESIDE)

# Builds what the parallel targets share.
prepared:
	@tools/need rust python node java chromium
	@tools/rust-target wasm32-unknown-unknown
	$(MAKE) $(IN_PARALLEL) installed $(PORTABLE)

GO := bindings-wasm/go examples/go tests/conformance/go
installed:
	@tools/need rust python node java chromium
	$(MAKE) $(VENV)/integration.group
	$(MAKE) $(VENV)/docs.group
	$(MAKE) python js npm-tools
	@tools/rust-src
	for folder in examples/calculator examples/console tests/packaging/npm; do tools/npm-install $$folder || exit 1; done
	tests/conformance/kafka/run classpath >/dev/null
	for folder in $(GO); do tools/go -C $$folder mod download || exit 1; done

test-browser: js-release
	@tools/need chromium
	$(WITH_RELEASE) tests/js/run --browser
	node tools/wasm-size.mjs $(NPM_RELEASE)/podstripe

# The two halves are separate targets, so that make can run them side by side.
CALCULATOR_TEST = cd examples/calculator && CHROMIUM="$(or $(CALCULATOR_BROWSER),$(CHROMIUM))" \
  node --test --test-reporter=spec --test-concurrency=1
.PHONY: test-calculator-1 test-calculator-2
test-calculator: test-calculator-1 test-calculator-2
test-calculator-1 test-calculator-2: test-calculator-%: calculator-built python
	@tools/need chromium firefox
	$(CALCULATOR_TEST) --test-shard=$*/2 test/*.test.mjs

STATICCHECK := honnef.co/go/tools/cmd/staticcheck@v0.8.2
lint-go: go
	for folder in $(GO); do \
	  test -z "$$(tools/go -C $$folder fmt .)" && tools/go -C $$folder vet . && tools/go -C $$folder run $(STATICCHECK) . || exit 1; \
	done

test-go: go
	tools/go -C bindings-wasm/go test .

test-jvm: jvm
	mvn -q -B -f bindings-wasm/jvm/pom.xml surefire:test

# Dask, Ray and the comparison with kafka-assigner.
test-fleet: $(VENV)/integration.group python python-release
	$(WITH_RELEASE) $(BIN)/pytest -q -m "integration$(if $(MARKS), and ($(MARKS)))" bindings-python/tests

test-readme: $(VENV)/test.group python js go jvm
	$(BIN)/pytest -q tests/readme

test-packages: test-other-packages test-npm-packages

# The Python package, the crates, the version and the type generators.
test-other-packages: $(VENV)/test.group npm-tools python-release
	$(BIN)/pytest -q -m "$(MARKS)" $(addprefix tests/packaging/test_,python.py crates.py new_field.py version.py)

test-npm-packages: npm-tools npm-packages
	@tools/need chromium
	tests/packaging/npm/run

# After test-jvm, because both use Maven's build folder.
test-install: $(VENV)/test.group packages go test-jvm
	$(BIN)/pytest -q -m "$(MARKS)" --durations=5 tests/packaging/test_*install*.py --deselect $(SOURCE_INSTALL)

# The README's pip command. It has its own target because it compiles the core, and needs no built package.
SOURCE_INSTALL := tests/packaging/test_install.py::test_the_pip_command_of_the_readme
test-source-install: $(VENV)/test.group
	$(BIN)/pytest -q $(SOURCE_INSTALL)

engines: js-release python-release go jvm $(BUILT)/conformance
	@tools/need chromium

# Runs all nine engines on the vectors of a folder: make vectors DIR=folder
vectors: engines
	@$(WITH_RELEASE) tests/conformance/run "$(DIR)"

# Compares all engines with Kafka's jars on random cases: make kafka-diff N=100000 SEED=7
N ?= 5000
SEED ?= 1
kafka-diff: engines
	@$(WITH_RELEASE) $(BIN)/python tests/conformance/python/kafka_diff.py "$(N)" "$(SEED)" target/kafka-diff

kafka-live: $(VENV)/test.group python js jvm
	tools/npm-install tests/live/js
	tools/node-current
	cargo build -q -p podstripe-draws
	$(BIN)/pytest --disable-warnings --durations=5 -m "$(MARKS)" tests/live $(addprefix --ignore tests/live/,console production long test_sandbox.py)

# The sandbox has its own cluster, which must not run beside that of the other tests.
test-sandbox: $(VENV)/test.group python
	@tools/need java
	$(BIN)/pytest --disable-warnings --durations=5 -m "$(MARKS)" tests/live/test_sandbox.py

test-console: $(VENV)/test.group python jvm npm-tools $(BUILT)/console
	@tools/need chromium
	$(BIN)/pytest -q --disable-warnings tests/live/console

# Secured clusters of older releases: make kafka-releases KAFKA_RELEASES=3.9.1-zookeeper
# SELECT is an expression for pytest's -k.
SELECT :=
kafka-releases: $(VENV)/test.group python js
	@tools/need java
	tools/npm-install tests/live/js
	$(BIN)/pytest --disable-warnings --durations=5 -m "$(MARKS)" -k "$(SELECT)" tests/live/production

# Repetitions, older Kafka releases, long seeded runs, and the fully optimised wheel and addon.
.PHONY: test-long test-slow test-rust-long test-calculator-long

test-long: prepared
	$(MAKE) $(IN_PARALLEL) --jobs=3 live-suites beside-live-suites MARKS=slow BESIDE="packages test-rust-long test-slow bench-memory"
	$(MAKE) $(IN_PARALLEL) engines test-calculator-long test-browser test-fleet test-install vectors kafka-diff \
	  MARKS="not release"

# The long seeded runs use the development builds, for their overflow checks.
test-rust-long:
	LONG_TESTS=1 cargo test -q --test it -- --include-ignored

test-calculator-long: calculator-built python
	@tools/need chromium
	export LONG_TESTS=1 && $(CALCULATOR_TEST) --test-only $$(grep -l tier.mjs test/*.test.mjs)

test-slow: $(VENV)/test.group python js
	$(BIN)/pytest -q -m "slow and not integration" bindings-python/tests
	$(BIN)/pytest -q -m slow tests/parity
	$(BIN)/pytest -q -n auto -m slow tests/verdicts

# Live experiments, which together take hours. CLUSTERS_AT_ONCE clusters run side by side.
.PHONY: kafka-applications kafka-builds kafka-enforce kafka-soaks kafka-containment kafka-upgrade synthetic-soaks
CLUSTERS_AT_ONCE ?= 1
LONG_RUN = $(BIN)/pytest --disable-warnings -n $(CLUSTERS_AT_ONCE)
kafka-applications kafka-builds kafka-enforce kafka-soaks kafka-containment kafka-upgrade: $(VENV)/test.group python jvm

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

kafka-upgrade:
	$(LONG_RUN) tests/live/production/long_runs.py

# The error rates of the probe's verdict.
synthetic-soaks:
	APPLY_RUNS=10000 cargo test -q --release --test it -- execute::soaks execute::holds --ignored --nocapture

# Builds and checks the packages for every platform. Nothing is uploaded.
.PHONY: release-check msrv test-bundlers test-wheels

release-check:
	@tools/need rust python node java chromium musl mingw
	$(MAKE) test-long
	$(MAKE) $(VENV)/release.group msrv test-packages test-source-install test-install test-bundlers lint-go test-go \
	  test-jvm test-wheels addons crates
	$(BIN)/pytest -q tests/packaging/test_addons.py
	$(MAKE) kafka-releases KAFKA_RELEASES="2.8.2-zookeeper 3.9.1-zookeeper"
	$(BIN)/cargo-deny --locked check licenses bans sources
	$(BIN)/twine check --strict dist/*.tar.gz dist/wheels/*.whl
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
.PHONY: moves bench bench-placement bench-wasm bench-memory bench-cli bench-advice bench-creating bench-live bench-traffic bench-fleet bench-calculator wasm-size lighthouse calculator-pictures fuzz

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
	$(WITH_RELEASE) $(BIN)/python examples/python/moves_table.py docs/moves.md

PARTITIONS ?= 200000
bench-cli: python python-release js-release
	mkdir -p target/large
	$(WITH_RELEASE) $(BIN)/python tests/bench/large.py target/large
	$(WITH_RELEASE) PATH="$(CURDIR)/$(BIN):$$PATH" $(BIN)/python tests/bench/cli.py target/large
	$(WITH_RELEASE) PATH="$(CURDIR)/$(BIN):$$PATH" $(BIN)/python tests/bench/snapshots.py target/large $(PARTITIONS)

# OLDER is a folder with another build of the Python package to compare with.
bench-advice: python python-release
	$(WITH_RELEASE) $(BIN)/python tests/bench/advice.py $(OLDER)

bench-creating: python python-release
	mkdir -p target/large
	$(WITH_RELEASE) $(BIN)/python tests/bench/scorecard.py
	$(WITH_RELEASE) $(BIN)/python tests/bench/creating.py target/large

bench-live: $(VENV)/test.group python jvm
	$(BIN)/python -W ignore tests/bench/live_creation.py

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
