# The suites of `make test-long`, and the targets that they consist of. tools/suites.toml says when each suite runs.

.PHONY: test-long test-changed

test-long:
	@$(PYTHON) tools/suites.py --all

# Runs the suites that the changes since a commit bear on: make test-changed BASE=main. LIST=1 only names them.
test-changed:
	@test -n "$(BASE)" || { echo "podstripe: name the commit to compare with, as in 'make test-changed BASE=main'." >&2; exit 2; }
	@$(PYTHON) tools/suites.py --changed-since "$(BASE)" $(if $(LIST),--list)

# The suites of each pull request. They package the development builds of the wheel and the addon.
.PHONY: suite-exhaustive suite-hosts suite-fleet suite-calculator suite-firefox suite-manual suite-installs suite-live \
  suite-tutorial suite-secured
QUICK := NATIVE=dev MARKS="not slow and not release"

suite-exhaustive: $(VENV)/test.group python js
	$(MAKE) $(IN_PARALLEL) test-exhaustive

suite-hosts: prepared
	$(MAKE) $(IN_PARALLEL) engines test-jvm lint-go test-go vectors kafka-diff $(QUICK) N=500

suite-fleet:
	$(MAKE) test-fleet $(QUICK)

suite-calculator: calculator-built python
	@tools/need chromium
	$(CALCULATOR_TEST) $(CALCULATOR_MATRICES)

suite-firefox: calculator-built python
	@tools/need chromium firefox
	$(CALCULATOR_TEST) test/browser/firefox.test.mjs

suite-manual: prepared $(VENV)/docs.group
	$(MAKE) $(IN_PARALLEL) docs test-readme

suite-installs: prepared
	$(MAKE) test-source-install $(QUICK)
	$(MAKE) $(IN_PARALLEL) test-install test-other-packages $(QUICK)

suite-live:
	$(MAKE) kafka-live MARKS="not slow and not landing"
	$(MAKE) test-console

suite-tutorial:
	$(MAKE) test-sandbox MARKS="not slow"

suite-secured:
	$(MAKE) kafka-releases MARKS="not slow"

# The nightly suites.
.PHONY: suite-seeded suite-deploy-faults suite-move-faults suite-guides suite-older-kafka suite-optimised suite-dependencies
DEPLOY_TESTS := deploy or hand_back

suite-seeded: $(VENV)/test.group python js npm-tools
	$(MAKE) $(IN_PARALLEL) test-rust-long test-slow bench-memory

suite-deploy-faults:
	$(MAKE) kafka-live MARKS=slow SELECT="$(DEPLOY_TESTS)"

suite-move-faults:
	$(MAKE) kafka-live MARKS=slow SELECT="not ($(DEPLOY_TESTS))"

suite-guides:
	$(MAKE) test-sandbox MARKS=slow

suite-older-kafka:
	$(MAKE) kafka-releases MARKS=slow

# The tests of the packages again, with the fully optimised wheel and addon, and with more cases.
suite-optimised: prepared $(VENV)/integration.group
	$(MAKE) $(IN_PARALLEL) engines test-calculator-long test-browser test-fleet test-install vectors kafka-diff MARKS="not release"

suite-dependencies:
	$(MAKE) test-peers
	$(MAKE) test-lowest

# The parts of the suites.
.PHONY: prepared lint-go test-go test-jvm test-fleet test-readme test-packages test-other-packages test-install test-source-install \
  engines vectors kafka-diff kafka-live test-sandbox test-console kafka-releases test-lowest test-peers test-rust-long \
  recorded-runs test-calculator-long test-slow

# Installs what parallel targets share, because no package manager supports concurrent runs.
GO := bindings-wasm/go examples/go tests/conformance/go
prepared: $(VENV)/test.group python js npm-tools
	@tools/need java chromium
	@tools/rust-src
	for folder in examples/calculator tests/packaging/npm; do tools/npm-install $$folder || exit 1; done
	tests/conformance/kafka/run classpath >/dev/null
	for folder in $(GO); do tools/go -C $$folder mod download || exit 1; done
	$(MAKE) $(IN_PARALLEL) $(PORTABLE) $(BUILT)/wasm-release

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

test-readme: $(VENV)/test.group python js go jvm $(BUILT)/wasm-release
	tools/npm-install tests/packaging/npm
	$(BIN)/pytest -q tests/readme

test-packages: test-other-packages test-npm-packages

# The Python package, the crates, the version and the type generators.
test-other-packages: $(VENV)/test.group npm-tools python-release
	$(BIN)/pytest -q -m "$(MARKS)" $(addprefix tests/packaging/test_,python.py crates.py new_field.py version.py)

# After test-jvm, because both use Maven's build folder.
INSTALL_TESTS := tests/packaging/test_install.py tests/packaging/test_documented_installs.py
test-install: $(VENV)/test.group packages go test-jvm
	$(BIN)/pytest -q -m "$(MARKS)" --durations=5 $(INSTALL_TESTS) --deselect $(SOURCE_INSTALL)

# The README's pip command. It reuses the development build, and so must not run while maturin packages that.
SOURCE_INSTALL := tests/packaging/test_install.py::test_the_pip_command_of_the_readme
test-source-install: $(VENV)/test.group $(if $(filter dev,$(NATIVE)),python-release)
	$(BIN)/pytest -q $(SOURCE_INSTALL)

engines: js-release python-release go jvm $(BUILT)/conformance
	@tools/need chromium

# Runs all ten engines on the vectors of a folder: make vectors DIR=folder
vectors: engines
	@$(WITH_RELEASE) tests/conformance/run "$(DIR)"

# Compares all engines with Kafka's jars on random cases: make kafka-diff N=100000 SEED=7
kafka-diff: engines
	@$(WITH_RELEASE) $(BIN)/python tests/conformance/python/kafka_diff.py "$(N)" "$(SEED)" target/kafka-diff

# The tests that share one cluster. SELECT is an expression for pytest's -k.
SELECT :=
SHARED_CLUSTER_TESTS := tests/live $(addprefix --ignore tests/live/,console production long manual test_sandbox.py)
kafka-live: $(VENV)/test.group python python-installed js jvm
	tools/npm-install tests/live/js
	tools/node-current
	cargo build -q -p podstripe-draws
	$(LIVE_TEST) -m "$(MARKS)" -k "$(SELECT)" $(SHARED_CLUSTER_TESTS)

# The tutorial and the guides. Each has its own cluster, which must not run beside that of the other tests.
test-sandbox: $(VENV)/ansible.group python python-installed
	@tools/need java
	$(LIVE_TEST) -m "$(MARKS)" tests/live/test_sandbox.py tests/live/manual

test-console: $(VENV)/test.group python jvm npm-tools $(BUILT)/console
	@tools/need chromium
	$(BIN)/pytest -q --disable-warnings tests/live/console

# Secured clusters of older releases: make kafka-releases KAFKA_RELEASES=3.9.1-zookeeper
kafka-releases: $(VENV)/test.group python python-installed js jvm
	@tools/need java
	tools/npm-install tests/live/js
	$(LIVE_TEST) -m "$(MARKS)" -k "$(SELECT)" tests/live/production

# The lowest versions that pyproject.toml allows: the examples, the tutorial, and the key stores of a secured cluster.
test-lowest:
	$(MAKE) test-command test-sandbox kafka-releases VERSIONS=lowest MARKS="not slow"

# The newest releases of the npm packages' peers, in place of those in the lock file.
test-peers: npm-tools npm-packages
	@tools/need chromium
	tests/packaging/npm/run --newest-peers

# The long seeded runs use the development builds, for their overflow checks.
test-rust-long:
	LONG_TESTS=1 cargo test -q --test it -- --include-ignored

# Compares `apply` and `deploy` with all digests in tests/recorded-runs. UPDATE=1 records them again.
recorded-runs:
	APPLY_RUNS=5000 cargo test -q --profile simulation --test it execute::recorded

test-calculator-long: calculator-built python
	@tools/need chromium
	export LONG_TESTS=1 && $(CALCULATOR_TEST) --test-only $$(grep -l tier.mjs test/*/*.test.mjs)

test-slow: $(VENV)/test.group python js
	$(BIN)/pytest -q -m "slow and not integration" bindings-python/tests
	$(BIN)/pytest -q -m slow tests/parity
	$(BIN)/pytest -q -n auto -m slow tests/verdicts
