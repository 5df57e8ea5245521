# Two commands on a fresh machine: `make demo` opens the console, `make test` runs the tests.
PYTHON ?= python3
VENV ?= .venv
BIN := $(VENV)/bin
DEV := $(VENV)/.dev-installed
DEMO := $(VENV)/.demo-installed

.PHONY: demo test test-slow test-without-go test-busy test-labs check lint bench mutants chaos soak test-matrix lab-hosts lab-kube tools compiled pictures pictures-hosts pictures-kube pictures-bootstrap wheel standalone man clean

demo: $(DEMO)
	$(BIN)/etcdtui demo

# Most tests wait for elections: eight of them at a time keep two cores busy. On another etcd: make test ETCD=3.7
JOBS ?= 8
TESTS :=
ONLY :=
QUICK = $(BIN)/python -m pytest -n $(JOBS) --dist worksteal -m "not hosts and not kube and not long $(ONLY)" $(TESTS)
test: ONLY := and not slow
# The two dozen that cost most; `make check` and continuous integration run them, too.
test-slow: ONLY := and slow
# Many members share the cores: with a thread each and rarer collections, Go spends less time on itself. In the other
# targets etcd runs as it comes.
test test-slow: $(DEV) tools compiled
	GOMAXPROCS=1 GOGC=400 $(QUICK)

# As on a machine without Go: on the etcd of Debian and PyPI, whose older releases have faults of their own.
# Some folders alone: make test-without-go TESTS=tests/ops
OLD_CACHE := $(CURDIR)/.cache/without-go
test-without-go: $(DEV) tools compiled
	@mkdir -p "$(OLD_CACHE)/etcdtui/etcd"
	@find "$${XDG_CACHE_HOME:-$$HOME/.cache}/etcdtui/etcd" -maxdepth 1 -name '3.4.*' -exec cp -ru {} "$(OLD_CACHE)/etcdtui/etcd" ';'
	CI= ETCD= XDG_CACHE_HOME="$(OLD_CACHE)" $(QUICK)

# Again and again beside a busy loop on each core, until a run fails: make test-busy RUNS=3
# Linux shares processors between sessions first, so each loop has its own. They end with this shell.
test-busy: $(DEV) tools compiled
	@for core in $$(seq $$(nproc)); do setsid sh -c "while kill -0 $$$$ 2>/dev/null; do :; done" & done; \
	for run in $$(seq $(or $(RUNS),10)); do echo "run $$run"; $(MAKE) --no-print-directory test || exit; done

# What takes minutes, then on real hosts under systemd and on a real Kubernetes: root, Debian 12 and some minutes to
# build them once.
test-labs: $(DEV) tools compiled lab-hosts lab-kube
	$(MAKE) --no-print-directory test-without-go
	$(BIN)/python -m pytest -n $(JOBS) --dist worksteal -m "(slow or long) and not hosts and not kube"
	$(BIN)/python -m pytest -m hosts
	$(BIN)/python -m pytest -m kube -n 3 --dist loadfile

# Every pair of sizes, bootstraps, kinds of TLS, users and versions of etcd, in both labs: some 20 minutes.
test-matrix: $(DEV) tools lab-hosts lab-kube
	$(BIN)/python -m pytest --matrix -rP tests/labs/hosts/test_bootstrap_matrix.py tests/labs/kube/test_bootstrap_matrix.py

check: lint test test-slow

lint: $(DEV)
	$(BIN)/ruff check .
	$(BIN)/ruff format --check .
	$(BIN)/mypy
	$(BIN)/lint-imports

# Each row is kept in bench/results.json as it comes. Some parts alone: make bench PARTS="stopping kube"
bench: $(DEV) tools compiled
	$(BIN)/python -m bench $(PARTS)

# Small faults in the code that guards a cluster, one by one: which does no quick test notice?
# Some modules, or a share of the faults: make mutants MODULES="ops.engine.lock ops.engine.runner" MINUTES=5
mutants: $(DEV)
	nice $(BIN)/python -m tests.mutants --minutes $(or $(MINUTES),60) $(MODULES)

# Every operation under a writer, its console and nodes killed at every point: make chaos SEED=7 SHARE=0.2
# On real hosts behind a jump host, whose power is cut too (as root): make chaos PROVIDER=hosts SHARE=0.1
# On pods, which are deleted too: make chaos PROVIDER=kube SHARE=0.1
SEED ?= 1
SHARE ?= 1.0
PROVIDER ?= local
chaos: $(DEV) tools compiled
	$(BIN)/python -m tests.chaos --provider $(PROVIDER) --seed $(SEED) --share $(SHARE) --jobs 4 $(MORE)

# The console in a terminal while members, links, certificates and the terminal fail and come back: make soak MINUTES=60
soak: $(DEV) tools compiled
	$(BIN)/python -m tests.soak --minutes $(or $(MINUTES),5) --seed $(SEED)

# The jump host and three nodes under systemd that tests/labs/hosts boots: needs root and Debian, about a minute.
lab-hosts: $(DEV)
	$(BIN)/python -m tests.labs.hosts build

# The Kubernetes 1.36 that tests/labs/kube starts, built by Go, once: needs root and Debian, some six minutes.
lab-kube: $(DEV)
	$(BIN)/python -m tests.labs.kube build

# The README's pictures, drawn from a real cluster.
pictures: $(DEV)
	$(BIN)/python -m docs.pictures.make

# Those of the pages about SSH, drawn on the lab of hosts: needs root.
pictures-hosts: $(DEV) lab-hosts
	$(BIN)/python -m docs.pictures.hosts

# Those of the page about Kubernetes, drawn on its lab: needs root.
pictures-kube: $(DEV) lab-kube
	$(BIN)/python -m docs.pictures.kube

# Those of the page about bootstrapping, drawn on both labs: needs root.
pictures-bootstrap: $(DEV) lab-hosts lab-kube
	$(BIN)/python -m docs.pictures.bootstrap

# The releases of etcd that the tests run on, into the user's cache, once: Debian's 3.4, and three that Go builds in some two
# minutes. What cannot be had is said, and its tests are skipped.
tools: $(DEV)
	@$(BIN)/python -m tests.support.releases

# Hundreds of consoles are started: none of them should compile everything again where bytecode is not written.
# pytest compiles the tests in a way of its own, and each of its workers would compile them all in a fresh clone.
compiled: $(DEV)
	@$(BIN)/python -m compileall -q etcdtui tests
	@ls tests/__pycache__/test_docs.*-pytest-*.pyc >/dev/null 2>&1 || $(BIN)/python -m pytest --collect-only -q >/dev/null || :

$(BIN)/python:
	$(PYTHON) -c 'import sys; sys.exit("Python 3.11 or newer is needed: make PYTHON=python3.11 ...") if sys.version_info < (3, 11) else None'
	$(PYTHON) -m venv $(VENV)

# PyPI's etcd is an old one: a current one is fetched meanwhile, from GitHub or a mirror: make demo ETCD_RELEASES=URL
ETCD_RELEASES ?= https://github.com/etcd-io/etcd/releases/download
$(DEMO): pyproject.toml | $(BIN)/python
	@$(BIN)/python -m etcdtui.providers.local.download $(ETCD_RELEASES) & \
	$(BIN)/python -m pip install --quiet --disable-pip-version-check --use-pep517 -e '.[demo]' || { kill $$!; exit 1; }; wait
	@touch $@

$(DEV): pyproject.toml | $(BIN)/python
	$(BIN)/python -m pip install --quiet --disable-pip-version-check --use-pep517 -e '.[dev]'
	@touch $@ $(DEMO)

# Packages in dist/: a wheel, one file that needs no Python (with micromamba), and the manual page.
wheel: $(DEV)
	$(BIN)/python -m pip wheel --quiet --no-deps --wheel-dir dist .

standalone:
	packaging/standalone

man: $(DEV)
	mkdir -p dist
	$(BIN)/etcdtui man > dist/etcdtui.1

clean:
	rm -rf $(VENV) .cache .mypy_cache .ruff_cache .pytest_cache dist
