# Every night, runs the tests with all of their seeds and cases, and new seeds of all parts on several
# machines, under more faults than the official tests have.
name: nightly
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  exhaustive-tests:
    runs-on: ubuntu-latest
    timeout-minutes: 300
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - uses: ./.github/actions/test-tools
      # With micromamba, .ci/run installs the versions of Go and Node.js for the long profile.
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: bash .ci/run -Plong -Dexhaustive

  # The other jobs run these tests in Chrome.
  firefox:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - uses: ./.github/actions/test-tools
      - run: >-
          ./mvnw verify -Dpage -Dbrowser=firefox -Dtools.required
          -Dtest=none -Dsurefire.failIfNoSpecifiedTests=false
          -Dit.test='dev/glomers/browser/*IT,!SimulatorIT'

  sweep:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        shard: [0, 1, 2, 3]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: ./mvnw -q package -Dquickly
      - env:
          GLOMERS_DURABILITY: disk
        run: >-
          target/glomers simulate all --seed random --budget 40m --json
          --shard ${{ strategy.job-index }}/${{ strategy.job-total }}
          --nemesis kill,partition,loss,slow-disk --nemesis-interval 2 --time-limit 8 --rate 100
          > shard-${{ strategy.job-index }}.jsonl
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: shard-${{ strategy.job-index }}
          path: shard-*.jsonl
          retention-days: 3

  merge:
    needs: sweep
    if: ${{ !cancelled() }}
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: ./mvnw -q package -Dquickly
      - uses: actions/download-artifact@v8
        with:
          pattern: shard-*
          merge-multiple: true
      - run: target/glomers merge shard-*.jsonl

  # Each seed draws its own cluster size, load, latencies and faults.
  swarm:
    name: swarm ${{ matrix.part }}
    runs-on: ubuntu-latest
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        part: [1, 2, 3a, 3b, 3c, 3d, 3e, 4, 5a, 5b, 5c, 6a, 6b, 6c, g-set, pn-counter, lin-kv, txn-list-append]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: ./mvnw -q package -Dquickly
      - run: target/glomers simulate ${{ matrix.part }} --swarm --seeds 20000 --seed random --save failure.json
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: failure-${{ matrix.part }}
          path: failure.json
          retention-days: 7

  # The textbook solutions promise to pass only their official tests.
  textbook:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: ./mvnw -q package -Dquickly
      - run: target/glomers simulate all --solution textbook --seeds 1000 --seed random

  # Here part 4 acknowledges adds before they are stored, so a kill loses some. If a sweep missed this bug, it would miss all.
  canary:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: ./mvnw -q package -Dquickly
      - env:
          GLOMERS_GOSSIP_ACKNOWLEDGE: received
          GLOMERS_GOSSIP_STORE_DELAY: 1300ms
        run: |
          found() {
            status=0
            "$@" || status=$?
            [ "$status" -eq 1 ]
          }
          found target/glomers simulate 4 --nemesis kill --nemesis-interval 2 --seed random \
            --budget 5m --fail-fast 1 --json > canary.jsonl
          found target/glomers merge canary.jsonl
