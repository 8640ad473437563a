# The build rules of the Makefile. A stamp in target/built records each finished build, so that it runs again only after
# one of its inputs has changed.

.PHONY: python python-quick python-installed python-release js js-release npm-tools hosts go jvm calculator-built packages npm-packages wheels addons crates

BUILT := target/built
STAMP = @mkdir -p $(@D) && touch $@
NPM := target/npm/node_modules
NPM_RELEASE := target/npm-release/node_modules
# The environment in which tests and benchmarks load the release builds.
WITH_RELEASE := PACKAGES="$(CURDIR)/$(NPM_RELEASE)" PYTHONPATH="$(CURDIR)/target/python-release"

# Lists folders too, so that deleting a file counts as a change.
tree = $(shell find $(1) ! -name '.*')
crate = $(1)/Cargo.toml $(call tree,$(1)/src)
# Forces a build whose output was deleted.
unless-exists = $(if $(wildcard $(1)),,FORCE)
FORCE:

# The Cargo profile of the wheel and the addon in the release packages. With `dev` they reuse the core that `make test`
# has compiled. Each profile has a stamp, so a change of profile builds both again.
NATIVE := release
$(BUILT)/native-$(NATIVE):
	@rm -f $(BUILT)/native-*
	$(STAMP)
$(BUILT)/wheel $(BUILT)/node-release: $(BUILT)/native-$(NATIVE)

CORE := Cargo.toml Cargo.lock rust-toolchain.toml LICENSE NOTICE $(call crate,core) $(call crate,core/placement) $(call crate,core/snapshot) \
  $(call crate,tools/features)
EXTENSION := $(CORE) $(call crate,bindings-python) bindings-python/pyproject.toml
PYTHON_PACKAGE := $(EXTENSION) bindings-python/README.md \
  $(shell find bindings-python/python -type f ! -name '*.pyc' ! -name '*.so')
JS_GLUE := $(call tree,bindings-wasm/js) tools/npm-manifest.mjs
WASM_MODULE := $(CORE) $(call crate,bindings-wasm) $(call crate,tools/bindgen) $(wildcard bindings-wasm/release*.toml) tools/wasm-build
WASM_PACKAGE := $(JS_GLUE) $(addprefix bindings-wasm/,index.d.ts requests.d.ts results.d.ts package.json README.md) tools/wasm-package \
  tools/npm/package-lock.json
NODE_PACKAGE := $(CORE) $(JS_GLUE) $(call tree,bindings-node) tools/node-build tools/node-platform
ELEMENTS := $(call tree,bindings-wasm/elements) tools/compact-styles.mjs
HOST_TYPES := $(addprefix bindings-wasm/,index.d.ts requests.d.ts results.d.ts) $(call tree,tools/host-types)

# Python

# Dependency groups need pip 25.1.
$(VENV)/created:
	@tools/need python
	$(PYTHON) -m venv $(VENV)
	$(BIN)/python -m pip install -q --upgrade -c constraints.txt pip
	$(STAMP)

GROUPS := $(patsubst %,$(VENV)/%.group,demo sandbox check test ansible docs integration release)
$(GROUPS): $(VENV)/%.group: pyproject.toml constraints.txt | $(VENV)/created
	$(BIN)/python -m pip install -q --no-compile -c constraints.txt --group $*
	$(STAMP)
$(VENV)/sandbox.group $(VENV)/check.group $(VENV)/docs.group: | $(VENV)/demo.group
$(VENV)/test.group: | $(VENV)/check.group
$(VENV)/ansible.group $(VENV)/release.group: | $(VENV)/test.group
$(VENV)/integration.group: | $(VENV)/kafka-tools.group

# kafka-tools and kafka-python both provide a module named `kafka`, so kafka-tools gets its own folder.
$(VENV)/kafka-tools.group: pyproject.toml constraints.txt | $(VENV)/test.group
	$(BIN)/python -m pip install -q --upgrade --no-deps --target $(VENV)/kafka-tools -c constraints.txt --group kafka-tools
	$(STAMP)

DEVELOP := VIRTUAL_ENV="$(CURDIR)/$(VENV)" PIP_QUIET=1 $(BIN)/maturin develop -q -m bindings-python/Cargo.toml
$(VENV)/podstripe.built $(VENV)/podstripe.usable: $(EXTENSION) $(call unless-exists,bindings-python/python/podstripe/_native*.so)

python: $(VENV)/podstripe.built
$(VENV)/podstripe.built: | $(VENV)/demo.group
	@tools/need rust
	$(DEVELOP)
	@touch $@ $(VENV)/podstripe.usable

# The demo and the sandbox have small clusters, so any current build serves. Without one, the core is compiled without
# optimisation, which is too slow for the tests.
python-quick: $(VENV)/podstripe.usable
$(VENV)/podstripe.usable:
	@tools/need rust python
	@echo "Building podstripe, which takes about a minute."
	@$(MAKE) --silent --no-print-directory $(VENV)/demo.group
	@rm -f $(VENV)/podstripe.built
	@log=$$(CARGO_INCREMENTAL=0 $(DEVELOP) --config profile.dev.package.podstripe.opt-level=0 2>&1) || { echo "$$log" >&2; exit 1; }
	@echo
	$(STAMP)

# A new environment with the wheel and its extras, as a user has it. VERSIONS selects the newest or the lowest dependencies.
VERSIONS := newest
WITH_INSTALLED := INSTALLED="$(CURDIR)/target/installed/$(VERSIONS)"
python-installed: $(BUILT)/installed-$(VERSIONS)
$(BUILT)/installed-$(VERSIONS): $(PYTHON_PACKAGE) tools/install_wheel.py | $(VENV)/demo.group
	@tools/need rust
	rm -f target/installed/*.whl
	$(BIN)/maturin build -q -m bindings-python/Cargo.toml -o target/installed
	$(BIN)/python tools/install_wheel.py target/installed/*.whl target/installed/$(VERSIONS) $(VERSIONS)
	$(STAMP)

python-release: $(BUILT)/wheel
$(BUILT)/wheel: $(PYTHON_PACKAGE) $(call unless-exists,dist/*.whl) | $(VENV)/demo.group
	@tools/need rust
	rm -rf dist/*.whl dist/*.tar.gz target/python-release
	$(BIN)/maturin build -q --profile $(NATIVE) -m bindings-python/Cargo.toml -o dist
	$(BIN)/maturin sdist -m bindings-python/Cargo.toml -o dist
	$(BIN)/python -m pip install -q --no-index --no-deps --target target/python-release dist/*.whl
	$(STAMP)

# JavaScript

js: $(BUILT)/wasm-dev $(BUILT)/node-dev
js-release: $(BUILT)/wasm-release $(BUILT)/node-release
$(BUILT)/wasm-dev $(BUILT)/node-dev: FOLDER := $(NPM)
$(BUILT)/wasm-release $(BUILT)/node-release: FOLDER := $(NPM_RELEASE)

npm-tools:
	@tools/npm-install tools/npm
	@tools/npm-install tools/typedoc

$(BUILT)/modules-dev $(BUILT)/modules-release: $(BUILT)/modules-%: $(WASM_MODULE)
	tools/wasm-build target/modules/$* $*
	$(STAMP)
$(BUILT)/modules-release: tools/npm/package-lock.json tools/wasm-order.mjs

# Without a package.json next to node_modules, Node would resolve "podstripe" to the package at the repository's root.
$(BUILT)/wasm-dev $(BUILT)/wasm-release: $(BUILT)/wasm-%: $(BUILT)/modules-% $(WASM_PACKAGE)
	tools/wasm-package target/modules/$* $(FOLDER)/podstripe
	@echo '{ "private": true }' > $(FOLDER)/../package.json
	$(STAMP)
$(BUILT)/wasm-dev: $(call unless-exists,$(NPM)/podstripe)
$(BUILT)/wasm-release: $(call unless-exists,$(NPM_RELEASE)/podstripe)

$(BUILT)/node-dev $(BUILT)/node-release: $(BUILT)/node-%: $(NODE_PACKAGE)
	tools/node-build $(FOLDER)/podstripe-node $(*:release=$(NATIVE))
	$(STAMP)
$(BUILT)/node-dev: $(call unless-exists,$(NPM)/podstripe-node)
$(BUILT)/node-release: $(call unless-exists,$(NPM_RELEASE)/podstripe-node)

CALCULATOR := $(call tree,examples/calculator/src) $(wildcard examples/calculator/*.*)
calculator-built: $(BUILT)/calculator
$(BUILT)/calculator: $(BUILT)/wasm-release $(CALCULATOR) $(ELEMENTS) $(call unless-exists,examples/calculator/dist)
	tools/npm-install examples/calculator
	cd examples/calculator && npx tsc -p . && npx vite build --logLevel error
	$(STAMP)

# It packs its two tarballs itself, to spare the addon's build. They are not in the lock file, because their hashes change.
$(BUILT)/console: $(BUILT)/wasm-release $(ELEMENTS) $(wildcard examples/console/*.*) $(call unless-exists,examples/console/dist)
	tools/npm-install examples/console
	rm -rf target/console examples/console/node_modules/podstripe*
	tools/elements-build target/console/podstripe-elements
	npm pack --silent --pack-destination target/console ./$(NPM_RELEASE)/podstripe ./target/console/podstripe-elements
	cd examples/console && npm install --no-save --no-audit --no-fund --loglevel=error ../../target/console/*.tgz
	cd examples/console && npx vite build --logLevel error
	$(STAMP)

# Go and the JVM

PORTABLE := target/portable/podstripe-portable.wasm
$(PORTABLE): $(CORE) $(call crate,bindings-wasm/portable) tools/portable-build
	tools/portable-build $@

bindings-wasm/go/podstripe.wasm bindings-wasm/jvm/generated/podstripe.wasm: $(PORTABLE)
	@mkdir -p $(@D)
	cp $< $@

hosts: go $(BUILT)/java-types

go: bindings-wasm/go/podstripe.wasm $(BUILT)/go-types
$(BUILT)/go-types: $(HOST_TYPES) $(call unless-exists,bindings-wasm/go/types.go) | bindings-wasm/go/podstripe.wasm
	tools/npm-install tools/typedoc
	node tools/host-types/go.mjs bindings-wasm/go/types.go
	tools/go -C bindings-wasm/go fmt . >/dev/null
	$(STAMP)

$(BUILT)/java-types: $(HOST_TYPES) bindings-wasm/jvm/generated/podstripe.wasm
	tools/npm-install tools/typedoc
	node tools/host-types/java.mjs bindings-wasm/jvm/generated/java
	$(STAMP)

jvm: $(BUILT)/jvm
$(BUILT)/jvm: $(BUILT)/java-types bindings-wasm/jvm/pom.xml $(call tree,bindings-wasm/jvm/src) tools/jvm-build \
  $(call unless-exists,target/jvm)
	tools/jvm-build target/jvm
	$(STAMP)

# Test programs and the documentation site

$(BUILT)/conformance: $(CORE) $(call crate,tests/conformance)
	cargo build -q -p podstripe-conformance
	$(STAMP)

PAGES := $(call tree,docs/*) $(wildcard *.md bindings-*/README.md bindings-wasm/*/README.md core/README.md core/*/README.md) \
  $(wildcard internals/*.md tests/README.md tools/README.md tests/bench/*.md examples/go/*.go examples/java/*.java)
$(BUILT)/docs: $(PAGES) $(PYTHON_PACKAGE) $(BUILT)/calculator $(VENV)/docs.group $(VENV)/podstripe.built zensical.toml \
  tools/site/build $(wildcard tools/site/*.* tools/typedoc/*.json) $(call unless-exists,target/site)
	tools/npm-install tools/typedoc
	tools/site/build
	$(STAMP)

# Packages, in dist/

packages: python-release npm-packages

npm-packages: $(BUILT)/tarballs
$(BUILT)/tarballs: $(BUILT)/wasm-release $(BUILT)/node-release $(ELEMENTS) tools/elements-build $(call unless-exists,dist/*.tgz)
	mkdir -p dist && rm -f dist/*.tgz
	tools/elements-build $(NPM_RELEASE)/podstripe-elements
	npm pack --silent --pack-destination dist ./$(NPM_RELEASE)/podstripe*
	$(STAMP)

crates:
	cargo package -q --locked --allow-dirty --no-verify --target-dir target/crates -p podstripe-placement -p podstripe-snapshot -p podstripe

wheels addons: %: $(BUILT)/%
$(BUILT)/wheels $(BUILT)/addons: $(BUILT)/%: tools/cross-build | $(VENV)/release.group
	tools/cross-build $* dist/$*
	$(STAMP)
$(BUILT)/wheels: $(PYTHON_PACKAGE) $(call unless-exists,dist/wheels)
$(BUILT)/addons: $(NODE_PACKAGE) $(call unless-exists,dist/addons)
