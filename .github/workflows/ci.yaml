name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    container:
      # Root on Debian: .ci/run then builds the labs, which need namespaces and control groups.
      image: python:3.15-bookworm
      options: --privileged --cgroupns=private
    steps:
      - uses: actions/checkout@v4
      - name: Trust the checkout
        run: git config --global --add safe.directory "$PWD"
      - uses: actions/setup-go@v5
        with:
          go-version: "1.27"
          cache: false
      - uses: mamba-org/setup-micromamba@v2
      - run: .ci/run

  # The client side only: the tests of providers need Linux. Without CI=true, the tests of Debian's etcd 3.4 are skipped.
  macos:
    runs-on: macos-14
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-python@v5
        with:
          python-version: "3.15"
      - uses: actions/setup-go@v5
        with:
          go-version: "1.27"
          cache: false
      - run: make test CI= PYTHON=python JOBS=3 TESTS="tests/model tests/config tests/etcd tests/ui"
