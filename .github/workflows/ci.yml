name: ci
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
jobs:
  verify:
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    env:
      # The jobs with JDK 25 test Go's first implementation of encoding/json, which is no longer the default.
      GOEXPERIMENT: ${{ matrix.java == 25 && 'nojsonv2' || '' }}
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest]
        # The oldest supported JDK, the latest LTS release, and the newest release
        java: [17, 25, 27]
        include:
          - os: macos-latest
            java: 25
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: ${{ matrix.java }}
          cache: maven
      - uses: ./.github/actions/test-tools
        with:
          # The oldest supported Go runs with the oldest JDK. A new release must not go unnoticed.
          go-version: ${{ matrix.java == 17 && '1.21' || 'stable' }}
      - run: bash .ci/run
