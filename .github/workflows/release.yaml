# A tag such as v0.2.0 publishes that version: its section of the changelog, a wheel, single files and an image.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  tests:
    uses: ./.github/workflows/ci.yaml

  wheel:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-python@v5
        with:
          python-version: "3.15"
      - name: The tag is the version, and the changelog has it
        run: |
          grep -qx "__version__ = \"${GITHUB_REF_NAME#v}\"" etcdtui/__init__.py
          packaging/notes "${GITHUB_REF_NAME#v}"
      - run: pip install -r requirements/build.txt
      - run: pip wheel --no-build-isolation --no-deps --wheel-dir dist .
      - uses: actions/upload-artifact@v4
        with:
          name: wheel
          path: dist

  standalone:
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    steps:
      - uses: actions/checkout@v4
      - uses: mamba-org/setup-micromamba@v2
      - run: make standalone
      - name: It runs without Python
        run: docker run --rm -v "$PWD/dist:/dist:ro" debian:11-slim sh -c '/dist/etcdtui-* --version'
      - uses: actions/upload-artifact@v4
        with:
          name: standalone-${{ runner.arch }}
          path: dist

  publish:
    needs: [tests, wheel, standalone]
    runs-on: ubuntu-24.04
    environment: release
    permissions:
      contents: write # the release
      packages: write # the image
      id-token: write # PyPI's trusted publishing
    steps:
      - uses: actions/checkout@v4
      - uses: actions/download-artifact@v4
        with:
          path: dist
          merge-multiple: true
      - name: Release
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          (cd dist && sha256sum etcdtui* >SHA256SUMS)
          packaging/notes "${GITHUB_REF_NAME#v}" >notes.md
          gh release create "$GITHUB_REF_NAME" --verify-tag --notes-file notes.md dist/*
      - name: Image
        env:
          IMAGE: ghcr.io/${{ github.repository }}
          TOKEN: ${{ github.token }}
        run: |
          echo "$TOKEN" | docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin
          docker build -f packaging/Dockerfile --build-arg "ETCDTUI_COMMIT=${GITHUB_SHA:0:8}" -t "${IMAGE,,}:${GITHUB_REF_NAME#v}" .
          docker push "${IMAGE,,}:${GITHUB_REF_NAME#v}"
      - name: Only the wheel goes to PyPI
        run: mkdir pypi && mv dist/*.whl pypi/
      - uses: pypa/gh-action-pypi-publish@release/v1
        with:
          packages-dir: pypi
