# Runs every part's official test on the real Maelstrom, and checks the official limits.
# It does not enforce this project's stricter goals, which a correct run on a busy machine can miss.
name: maelstrom
on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
permissions:
  contents: read
env:
  MAELSTROM_VERSION: 0.2.4
jobs:
  part:
    name: ${{ matrix.part }}
    runs-on: ubuntu-latest
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        part: [1, 2, 3a, 3b, 3c, 3d, 3e, 4, 5a, 5b, 5c, 6a, 6b, 6c, g-set, pn-counter, lin-kv, txn-list-append]
        # The Raft parts sync their journals, and a test must not recover those of the last test.
        include:
          - { part: lin-kv, test-count: 5 }
          - { part: txn-list-append, test-count: 5 }
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - name: Install Maelstrom
        run: |
          sudo apt-get update
          sudo apt-get install --yes --no-install-recommends gnuplot-nox graphviz
          curl --fail --location --silent --show-error \
            "https://github.com/jepsen-io/maelstrom/releases/download/v$MAELSTROM_VERSION/maelstrom.tar.bz2" \
            | tar --extract --bzip2 --directory "$RUNNER_TEMP"
          echo "MAELSTROM=$RUNNER_TEMP/maelstrom" >> "$GITHUB_ENV"
      - run: ./mvnw -q package -Dquickly
      - run: target/glomers maelstrom ${{ matrix.part }}
      - name: Test the textbook solution, if the part has one
        run: |
          if ls target/textbook/${{ matrix.part }}-* >/dev/null 2>&1; then
            target/glomers maelstrom ${{ matrix.part }} --solution textbook
          fi
      - if: matrix.test-count
        run: target/glomers maelstrom ${{ matrix.part }} -- --test-count ${{ matrix.test-count }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: store-${{ matrix.part }}
          path: store
          retention-days: 7
