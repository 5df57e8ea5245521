# `make demo` opens the console and `make test` runs the tests. Both do all the setup on a fresh machine.
# `make help` prints the comments that start with "##", each with the next target, and the headings that start with "###".
# A distribution's own python3 is often older.
PYTHON ?= $(if $(shell command -v python3.15),python3.15,python3)
VENV ?= .venv
BIN := $(VENV)/bin
DEV := $(VENV)/.dev-installed
DEMO := $(VENV)/.demo-installed
NEEDS_3_15 := import sys; sys.exit(sys.version_info < (3, 15))
# This names a target only if the environment is missing, or if its Python is too old, is gone or has no pip.
NEW_VENV := $(if $(shell { $(BIN)/python -c 'import pip; $(NEEDS_3_15)'; } 2>/dev/null && echo works),,.new-venv)
INSTALL := $(BIN)/python -m pip install --quiet --disable-pip-version-check --use-pep517

.PHONY: demo help test test-quick test-slow test-without-go test-busy test-disturbed test-labs test-discovery test-kube test-kubeadm test-containers test-examples check lint coverage bench bench-kubeadm mutants chaos histories failed-reads routine faults soak test-matrix installations lab-hosts lab-kube lab-kubeadm tools compiled docs site runbooks runbooks-hosts pictures pictures-hosts pictures-kube pictures-bootstrap lock wheel standalone man clean

### Start

## Start a local cluster with sample data, and open the console.
demo: $(DEMO)
	$(BIN)/etcdtui demo --sample-data

## List the targets.
help:
	@awk '/^### / { print "\n" substr($$0, 5) } /^## / { text = substr($$0, 4) } \
		text && /^[a-z-]+:/ { sub(/:.*/, ""); printf "  %-19s %s\n", $$0, text; text = "" } \
		END { print "\nThe comments in the Makefile describe the variables of each target." }' Makefile

### Tests

# Most tests wait for elections, so it takes eight workers to keep two cores busy. Another etcd version: make test ETCD=3.7
JOBS ?= 8
TESTS :=
ONLY :=
DIST := worksteal
QUICK = $(BIN)/python -m pytest -n $(JOBS) --dist $(DIST) -m "not hosts and not kube and not long $(ONLY)" $(TESTS)
## Run the main tests on real etcd processes.
test: ONLY := and not slow
## Run the expensive tests that `make test` leaves out.
test-slow: ONLY := and slow
test-slow: DIST := loadgroup
# Many etcd processes share the cores. One thread each and less frequent garbage collection reduce Go's overhead. The
# long tests, the chaos runs and the benchmarks run their local etcd with Go's defaults.
test test-slow: $(DEV) tools compiled
	GOMAXPROCS=1 GOGC=400 $(QUICK)

## Run the tests that need only Python.
# One that starts a process or uses the network fails.
test-quick: $(DEV)
	$(BIN)/python -m pytest -q -n auto --maxprocesses 4 --dist worksteal -p tests.support.python_only -m "not slow and not long" $$(cat tests/quick.txt)

## Test as on a machine without Go.
# That uses the older etcd versions of Debian and PyPI, which have their own bugs.
# Selected folders only: make test-without-go TESTS=tests/ops
OLD_CACHE := $(CURDIR)/.cache/without-go
test-without-go: $(DEV) tools compiled
	@mkdir -p "$(OLD_CACHE)/etcdtui/etcd"
	@find "$${XDG_CACHE_HOME:-$$HOME/.cache}/etcdtui/etcd" -maxdepth 1 -name '3.4.*' -exec cp -ru {} "$(OLD_CACHE)/etcdtui/etcd" ';'
	CI= ETCD= XDG_CACHE_HOME="$(OLD_CACHE)" $(QUICK)

## Repeat the tests with a busy loop on each core.
# It stops at the first failure: make test-busy RUNS=3
# Linux divides CPU time between process sessions first, so each loop gets its own. The loops exit with this shell.
test-busy: $(DEV) tools compiled
	@for core in $$(seq $$(nproc)); do setsid sh -c "while kill -0 $$$$ 2>/dev/null; do :; done" & done; \
	for run in $$(seq $(or $(RUNS),10)); do echo "run $$run"; $(MAKE) --no-print-directory test || exit; done

## Test while etcd flushes late and is paused at random. Needs root.
# The pauses use the cgroup freezer.
# Selected folders, or other pauses: make test-disturbed TESTS=tests/ops SEED=7
test-disturbed: ONLY := and not slow
test-disturbed: $(DEV) tools compiled
	GOMAXPROCS=1 GOGC=400 $(QUICK) -p tests.support.disturbances --pause-seed=$(SEED)

### Tests in the labs

## Run the long tests and those of all labs. Needs root on Debian 12.
# Building the labs takes some minutes the first time.
test-labs: $(DEV) tools compiled lab-hosts lab-kube
	$(MAKE) --no-print-directory test-without-go
	$(BIN)/python -m pytest -n $(JOBS) --dist worksteal -m "(slow or long) and not hosts and not kube" --ignore=tests/soak
	unshare --net sh -c 'ip link set lo up && exec $(BIN)/python -m pytest -k kerberos tests/providers/ssh/connection'
	$(BIN)/python -m pytest -m long tests/soak # alone, because its SSH profile would find the etcd of other tests
	$(MAKE) --no-print-directory test-discovery
	$(BIN)/python -m tests.labs.containers.engine
	$(BIN)/python -m pytest -m "hosts and not discovery"
	$(MAKE) --no-print-directory test-kubeadm
	$(MAKE) --no-print-directory test-kube
	$(MAKE) --no-print-directory test-kube KUBE_TESTS="kube and alone" JOBS=0

## Run the tests that discover hosts over SSH. Needs root.
# They run in a network namespace without a default route.
test-discovery: $(DEV) lab-hosts
	unshare --net sh -c 'ip link set lo up && exec $(BIN)/python -m pytest -m "hosts and discovery $(ONLY)" tests/labs/hosts'

## Run the tests on Kubernetes. Needs root.
# They run in such a namespace too, because they run Helm. The lab must not be running yet.
# Go's overhead is reduced as for `make test`. Without the memory limit, 500,000 Secrets grow the API server to 17 GB.
# One file: make test-kube TESTS=FILE
# The tests that stop the whole control plane: make test-kube KUBE_TESTS="kube and alone" JOBS=0
KUBE_TESTS := kube and not alone
test-kube: JOBS := 3
test-kube: lab-kube
	GOMAXPROCS=1 GOGC=400 GOMEMLIMIT=8GiB unshare --net sh -c 'ip link set lo up && exec $(BIN)/python -m pytest -m "$(KUBE_TESTS) $(ONLY)" -n $(JOBS) --dist loadfile $(or $(TESTS),tests/labs/kube)'

## Run the tests on control planes made by kubeadm. Needs root.
# They run in such a namespace too. One file: make test-kubeadm TESTS=FILE
test-kubeadm: lab-kubeadm
	HOSTS_LAB=kadm unshare --net sh -c 'ip link set lo up && exec $(BIN)/python -m pytest -m "hosts $(ONLY)" $(or $(TESTS),tests/labs/kubeadm)'

## Run the tests on Docker, Compose and Podman. Needs root on Debian 12.
# The engines are unpacked into the cache, and need cgroup v1.
test-containers: $(DEV) tools
	$(BIN)/python -m tests.labs.containers.engine
	$(BIN)/python -m pytest -m "hosts $(ONLY)" $(or $(TESTS),tests/labs/containers)

## Type every documented example in a terminal. Needs root.
# They run in a namespace without a default route.
test-examples: $(DEV) tools compiled lab-hosts
	unshare --net sh -c 'ip link set lo up && exec $(BIN)/python -m pytest -n 4 -m "not hosts and not kube" tests/examples'
	unshare --net sh -c 'ip link set lo up && exec $(BIN)/python -m pytest tests/labs/hosts/test_examples.py'
	$(MAKE) --no-print-directory test-containers TESTS=tests/labs/containers/test_examples.py
	$(MAKE) --no-print-directory test-kubeadm TESTS=tests/labs/kubeadm/test_examples.py
	$(MAKE) --no-print-directory test-kube TESTS=tests/labs/kube/test_examples.py JOBS=0

## Bootstrap with all pairs of options, in both labs. Needs root.
# The options are the size, discovery method, TLS mode, user and etcd version. About 20 minutes.
test-matrix: $(DEV) tools lab-hosts lab-kube
	$(BIN)/python -m pytest --matrix -rP tests/labs/hosts/test_bootstrap_matrix.py tests/labs/kube/test_bootstrap_matrix.py

## Run commands and faults on fifteen kinds of installation. Needs root.
# etcd 3.3 needs micromamba. One cluster, or selected cells: make installations CELLS="c07 and (restore or lost_data)"
installations: $(DEV) tools compiled lab-hosts
	$(BIN)/python -m tests.labs.hosts.installations.releases
	unshare --net sh -c 'ip link set lo up && exec $(BIN)/python -m pytest -v -k "$(CELLS)" tests/labs/hosts/installations'

### Checks and benchmarks

## Run the lints, `make test` and `make test-slow`, as CI does.
check: lint test test-slow

## Run ruff, mypy, shellcheck and the checks of imports and text matching.
lint: $(DEV)
	$(BIN)/ruff check .
	$(BIN)/ruff format --check .
	$(BIN)/mypy
	$(BIN)/lint-imports
	$(BIN)/python -m tests.lint.text_matching
	$(BIN)/python -m tests.lint.scripts

## List the functions that no test enters, in any process.
# With the labs it needs root, and takes hours. A failed test does not stop it.
# Without the labs: make coverage TARGETS="test test-slow". Add to the last results: KEEP=1
COVERAGE := $(CURDIR)/.cache/coverage
TARGETS := test test-labs
coverage: $(DEV)
	$(if $(KEEP),,rm -rf "$(COVERAGE)")
	mkdir -p "$(COVERAGE)"
	COVERAGE_PROCESS_START="$(CURDIR)/pyproject.toml" COVERAGE_SOURCE="$(CURDIR)/etcdtui" COVERAGE_FILE="$(COVERAGE)/data" \
		$(MAKE) --no-print-directory --ignore-errors $(TARGETS)
	$(BIN)/coverage combine --quiet --append --data-file="$(COVERAGE)/data"
	$(BIN)/python -m tests.lint.never_run "$(COVERAGE)/data"

## Compare the speed with etcd's own tools.
# It updates docs/measurements.md and README.md. Selected parts are only printed, unless PARTS has --save: make bench PARTS="undelete scale"
bench: $(DEV) tools compiled
	$(BIN)/python -m bench $(PARTS)

## Measure the Kubernetes API's outage in a restart and a restore. Needs root.
# It takes about ten minutes.
bench-kubeadm: lab-kubeadm compiled
	HOSTS_LAB=kadm unshare --net sh -c 'ip link set lo up && exec $(BIN)/python -m bench.kubeadm $(ROUNDS)'

## List the injected faults in safety-critical code that no quick test detects.
# Selected modules, or a time limit: make mutants MODULES="ops.engine.lock ops.engine.runner" MINUTES=5
mutants: $(DEV)
	nice $(BIN)/python -m tests.mutants --minutes $(or $(MINUTES),60) $(MODULES)

## Interrupt every operation at every step, under a writer.
# A sample: make chaos SEED=7 SHARE=0.2
# On real hosts behind a jump host, with power cuts (needs root): make chaos PROVIDER=hosts SHARE=0.1
# On Kubernetes, with pod deletions: make chaos PROVIDER=kube SHARE=0.1
# Change the world after each interruption, and continue in any way: make chaos MORE="--sequences 20", or MORE=--every-step
SEED ?= 1
SHARE ?= 1.0
PROVIDER ?= local
chaos: $(DEV) tools compiled
	$(BIN)/python -m tests.chaos --provider $(PROVIDER) --seed $(SEED) --share $(SHARE) --jobs 4 $(MORE)

## Judge the comparison of copies on pairs of histories.
# One pair: make histories SEED=7 PAIRS=1 MORE=--verbose
histories: $(DEV) tools compiled
	$(BIN)/python -m tests.histories --pairs $(or $(PAIRS),300) --seed $(SEED) --jobs 2 $(MORE)

## Repeat the reviews with each read failing, and run plans after changes. Needs root.
# The sites run side by side. A part: make failed-reads ON=hosts MORE="--situation healthy --read survey"
ON := hosts units pods
failed-reads: $(DEV) tools compiled lab-hosts lab-kube
	@for site in $(ON); do GOMAXPROCS=1 GOGC=400 $(BIN)/python -m tests.failed_reads $$site $(MORE) & runs="$$runs $$!"; done; \
	code=0; for run in $$runs; do wait $$run || code=1; done; exit $$code

## Play a month of routine work under `record`. Needs root.
# It must cause no false alert and no refusal. Another month: make routine SEED=7
# One lab, or selected events: make routine MORE="--provider kube --events reboot restore"
routine: $(DEV) tools compiled lab-hosts lab-kube
	unshare --net sh -c 'ip link set lo up && exec $(BIN)/python -m tests.routine --seed $(SEED) $(MORE)'

## Inject faults, and score the diagnosis and its fix. Needs root.
# Other faults: make faults SEED=500 RUNS=20
faults: $(DEV) tools compiled
	$(BIN)/python -m tests.faults --seeds $(SEED) --harmful $(or $(RUNS),100) --out .cache/faults

## Run the console while members, links, certificates and the terminal fail.
# For longer: make soak MINUTES=60
soak: $(DEV) tools compiled
	$(BIN)/python -m tests.soak --minutes $(or $(MINUTES),5) --seed $(SEED)

### Labs

## Build the lab of systemd hosts. Needs root on Debian.
# It takes about a minute.
lab-hosts: $(DEV)
	$(BIN)/python -m tests.labs.hosts build

## Compile Kubernetes 1.36 for its lab. Needs root on Debian.
# It takes about six minutes.
lab-kube: $(DEV)
	$(BIN)/python -m tests.labs.kube build

## Build the kubeadm lab. Needs root on Debian, and micromamba.
lab-kubeadm: $(DEV) tools lab-hosts
	$(BIN)/python -m tests.labs.kubeadm build

### Manual

## Write the manual's tables of commands, keys and exit codes from the code.
docs: $(DEV)
	$(BIN)/python -m docs.reference

## Build the manual into a searchable site.
# A broken link fails the build. MkDocs has its own environment, so that the tests do not wait for its installation.
SITE_VENV := .cache/site-venv
site: $(SITE_VENV)/.installed
	$(SITE_VENV)/bin/mkdocs build
	@echo "To read it, run: $(PYTHON) -m http.server --bind 127.0.0.1 --directory build/site"

$(SITE_VENV)/.installed: requirements/site.txt
	$(PYTHON) -m venv $(SITE_VENV)
	$(SITE_VENV)/bin/python -m pip install --quiet --disable-pip-version-check -r requirements/site.txt
	@touch $@

## Record the output in the runbooks on the drills' clusters.
runbooks: $(DEV)
	$(BIN)/python -m docs.runbooks.record

## Record the runbooks that need real hosts. Needs root.
# One page: make runbooks-hosts PAGES=reboot
runbooks-hosts: $(DEV) tools lab-hosts
	unshare --net sh -c 'ip link set lo up && exec $(BIN)/python -m docs.runbooks.record_hosts $(PAGES)'

## Record the README's screenshots on a real cluster.
pictures: $(DEV)
	$(BIN)/python -m docs.pictures.make

## Record the screenshots of the SSH pages. Needs root.
pictures-hosts: $(DEV) lab-hosts
	$(BIN)/python -m docs.pictures.hosts

## Record the screenshots of the Kubernetes page. Needs root.
pictures-kube: $(DEV) lab-kube
	$(BIN)/python -m docs.pictures.kube

## Record the screenshots of the bootstrap page. Needs root.
pictures-bootstrap: $(DEV) lab-hosts lab-kube
	$(BIN)/python -m docs.pictures.bootstrap

### Setup and packages

## Put the etcd versions for the tests into the user's cache.
# These are Debian's 3.4, and three versions that Go builds in about two minutes. An unavailable version is reported, and
# its tests are skipped.
tools: $(DEV)
	@$(BIN)/python -m tests.support.releases

## Compile the bytecode for the tests.
# The tests start hundreds of processes, which may not be allowed to write it. pytest has its own bytecode cache, which
# every worker would otherwise fill separately in a fresh clone.
compiled: $(DEV)
	@$(BIN)/python -m compileall -q etcdtui tests
	@ls tests/__pycache__/test_docs.*-pytest-*.pyc >/dev/null 2>&1 || $(BIN)/python -m pytest --collect-only -q >/dev/null || :

# The old environment is deleted only if a new one can be made. One with another name may have other uses, so it stays.
.PHONY: .new-venv
.new-venv:
	@$(PYTHON) -c '$(NEEDS_3_15)' 2>/dev/null || { \
		echo "etcdtui needs Python 3.15 or newer, but $(PYTHON) is $$($(PYTHON) --version 2>/dev/null || echo 'not available')."; \
		echo "Install it, for example with uv (https://docs.astral.sh/uv/), which needs no root: uv python install 3.15"; \
		echo "Then run make again. If python3.15 is not on your PATH, add PYTHON=/path/to/python3.15"; \
		exit 1; } >&2
	@if [ -e $(VENV)/pyvenv.cfg ]; then \
		echo "The environment in $(VENV) has no working Python 3.15 with pip."; \
		[ $(VENV) = .venv ] || { echo "Delete it, or choose another directory with VENV=" >&2; exit 1; }; \
		rm -rf .venv; \
	fi
	@echo "Creating a Python environment in $(VENV)."
	@$(PYTHON) -m venv $(VENV)

# PyPI's etcd is old, so download a current version from GitHub while pip runs. From a mirror: make demo ETCD_RELEASES=URL
ETCD_RELEASES ?= https://github.com/etcd-io/etcd/releases/download
# Reports that pip is still at work. It ends with its shell, also after Ctrl+C. In a terminal, it shares a line with the
# download's progress bar, which it must erase first.
CLOCK = (seconds=0; while sleep 1 && kill -0 $$$$ 2>/dev/null; do seconds=$$((seconds + 1)); \
	[ $$((seconds % 5)) != 0 ] || { [ ! -t 1 ] || printf '\r\033[K'; echo "waiting for pip: $${seconds}s"; }; done)
# The demo needs only some of the locked packages. pip accepts no hashes in such an installation, so it gets the versions alone.
$(DEMO): pyproject.toml requirements/dev.txt $(NEW_VENV)
	@sed -n '/==/s/ \\$$//p' requirements/dev.txt >$(VENV)/versions.txt
	@echo "Installing the Python packages, once. This takes one to five minutes."
	@$(BIN)/python -m etcdtui.providers.local.download $(ETCD_RELEASES) & download=$$!; \
	$(CLOCK) & clock=$$!; \
	$(INSTALL) -c $(VENV)/versions.txt -e '.[demo]'; code=$$?; kill $$clock; \
	[ $$code = 0 ] || { kill $$download 2>/dev/null; exit 1; }; wait $$download
	@touch $@

$(DEV): pyproject.toml requirements/build.txt requirements/dev.txt $(NEW_VENV)
	$(INSTALL) -r requirements/build.txt
	$(INSTALL) --no-build-isolation --no-deps -r requirements/dev.txt
	$(INSTALL) --no-build-isolation --no-deps -e .
	@touch $@ $(DEMO)

## Update the lock files after a change of pyproject.toml. Needs uv.
# Newer versions: make lock MORE=--upgrade
LOCK := uv pip compile --quiet --universal --python-version 3.15 --generate-hashes --no-annotate --custom-compile-command "make lock"
lock:
	$(LOCK) pyproject.toml requirements/build.in --extra dev $(MORE) -o requirements/dev.txt
	$(LOCK) pyproject.toml --extra backup --extra notify --extra socks -c requirements/dev.txt -o requirements/release.txt
	$(LOCK) requirements/build.in -c requirements/dev.txt -o requirements/build.txt
	$(LOCK) requirements/site.in $(MORE) -o requirements/site.txt

## Build a wheel in dist/.
wheel: $(DEV)
	$(BIN)/python -m pip wheel --quiet --no-build-isolation --no-deps --wheel-dir dist .

## Build a single file that needs no Python in dist/. Needs micromamba.
standalone:
	packaging/standalone

## Write the manual page to dist/.
man: $(DEV)
	mkdir -p dist
	$(BIN)/etcdtui man > dist/etcdtui.1

## Delete the virtual environment, the caches and the builds.
clean:
	rm -rf $(VENV) .cache .mypy_cache .ruff_cache .pytest_cache build dist
