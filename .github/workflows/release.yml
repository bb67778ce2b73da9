# On a tag v<the pom's version>: tests and builds the packages and the image, and attaches them to a release.
name: release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
defaults:
  run:
    shell: bash # with pipefail
jobs:
  java:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 17
      - name: The tag must name the version
        run: |
          version=$(./mvnw -q help:evaluate -Dexpression=project.version -DforceStdout)
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "::error::The tag is $GITHUB_REF_NAME, but the pom's version is $version"
            exit 1
          fi
      - uses: ./.github/actions/test-tools
      # With micromamba, .ci/run installs the versions of Go and Node.js for the long profile.
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: bash .ci/run -Plong
      - uses: actions/upload-artifact@v7
        with:
          name: java
          path: |
            target/glomers-*.tar.gz
            target/glomers.html
          if-no-files-found: error

  native:
    needs: java
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        # The oldest supported Ubuntu, because an executable needs a glibc as new as that of its build
        include:
          - { platform: linux-amd64, runner: ubuntu-24.04 }
          - { platform: linux-arm64, runner: ubuntu-24.04-arm }
          - { platform: macos-arm64, runner: macos-15 }
    steps:
      - uses: actions/checkout@v7
      - uses: graalvm/setup-graalvm@v1
        with:
          distribution: graalvm-community
          java-version: 25
      - uses: actions/download-artifact@v8
        with:
          name: java
          path: ${{ runner.temp }}
      - name: Take the page, which the package then holds
        run: mkdir target && cp "$RUNNER_TEMP/glomers.html" target/
      - uses: ./.github/actions/test-tools
      - run: ./mvnw verify -Dnative -Plong
      - run: mv target/glomers-*.tar.gz "glomers-${GITHUB_REF_NAME#v}-${{ matrix.platform }}.tar.gz"
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.platform }}
          path: glomers-*.tar.gz

  image:
    needs: java
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    strategy:
      matrix:
        include:
          - { platform: amd64, runner: ubuntu-24.04 }
          - { platform: arm64, runner: ubuntu-24.04-arm }
    steps:
      - uses: actions/checkout@v7
      - run: docker build --tag glomers --file docker/Dockerfile .
      - run: docker run --rm --init glomers maelstrom 1
      - run: docker save glomers | gzip >"glomers-${GITHUB_REF_NAME#v}-image-${{ matrix.platform }}.tar.gz"
      - uses: actions/upload-artifact@v7
        with:
          name: image-${{ matrix.platform }}
          path: glomers-*.tar.gz

  release:
    needs: [java, native, image]
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          merge-multiple: true
      - run: sha256sum glomers* >SHA256SUMS
      - run: gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes glomers* SHA256SUMS
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
