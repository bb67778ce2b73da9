# Runs the README's Docker commands as they stand, and starts each other service of compose.yaml.
name: docker
on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
permissions:
  contents: read
defaults:
  run:
    shell: bash # with pipefail
    working-directory: docker
jobs:
  # Each command for the container gets a shell of its own, because a command could read the next
  # one from a shared stdin. Compose allocates no terminal when it runs without one.
  readme:
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    steps:
      - uses: actions/checkout@v7
      - run: docker compose up -d --build
      - run: docker compose exec maelstrom bash <<<'./mvnw package -Dquickly'
      - run: docker compose exec maelstrom bash <<<'maelstrom test -w echo --bin target/nodes/1-echo --node-count 1 --time-limit 10'
      - run: docker compose exec maelstrom bash <<<'maelstrom serve' &
      - name: The host sees the result
        run: curl --fail --silent --show-error --retry 30 --retry-delay 2 --retry-all-errors http://localhost:8080 | grep echo
      - run: docker compose down
      - name: All files belong to the host's user
        run: find .. ! -user "$(id -u)" | diff /dev/null -
      - name: Maven's downloads have survived
        run: |
          docker compose up -d
          docker compose exec maelstrom ./mvnw --offline --quiet package -Dquickly

  built:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        service: [glomers, native]
    steps:
      - uses: actions/checkout@v7
      - run: docker compose run --rm ${{ matrix.service }} maelstrom 1
      - run: docker compose up -d serve
      - run: curl --fail --silent --show-error --retry 30 --retry-delay 2 --retry-all-errors http://localhost:8080 | grep echo

  dev:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - run: docker compose up -d --build dev
      - run: docker compose exec dev bash <<<'./mvnw --quiet package -Dquickly && glomers maelstrom 1'
      - run: docker compose down dev
