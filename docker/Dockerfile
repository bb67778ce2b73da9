# All images of Glomers. compose.yaml names the stage that each service runs:
#
#   base               a JDK, Maelstrom and its plotting tools
#     maelstrom        works on the mounted source, as the owner of that source
#       dev            adds the tools that .ci/run needs
#     runtime          adds Go, Node.js and Python, for a learner's nodes
#       native         adds Glomers as a native executable
#       glomers        adds Glomers as a jar; the last stage, and so the default of docker build
FROM eclipse-temurin:25-jdk-noble AS jdk

# The base is Debian, because dev needs browsers, which Ubuntu has only as snaps.
FROM debian:trixie-slim AS base
SHELL ["/bin/bash", "-o", "pipefail", "-c"]
# hadolint ignore=DL3008
RUN apt-get update \
  && apt-get install --yes --no-install-recommends bzip2 ca-certificates curl git gnuplot-nox graphviz procps unzip \
  && rm -rf /var/lib/apt/lists/*
COPY --from=jdk /opt/java/openjdk /opt/java/openjdk
ARG MAELSTROM_VERSION=0.2.4
RUN curl --fail --location --silent --show-error \
    "https://github.com/jepsen-io/maelstrom/releases/download/v$MAELSTROM_VERSION/maelstrom.tar.bz2" \
  | tar --extract --bzip2 --directory /opt
ENV JAVA_HOME=/opt/java/openjdk LANG=C.UTF-8 MAELSTROM=/opt/maelstrom \
  PATH=$PATH:/opt/java/openjdk/bin:/opt/maelstrom:/opt/glomers/target
# Maven's downloads must go to HOME, which is a volume. Java reads HOME only for a user who has no
# home in /etc/passwd, or the home "/". Root is the only login user of the base image.
RUN sed -i 's#:/root:#:/:#' /etc/passwd
EXPOSE 8080

FROM base AS maelstrom
# A published port does not reach the container's loopback address.
ENV HOME=/home/dev GLOMERS_HOST=0.0.0.0
COPY docker/as-owner /usr/local/bin/
# docker compose exec skips the entry point, so Bash, Maven, glomers and maelstrom each switch to
# the owner of the source. All users share one home, and a login shell keeps the image's PATH.
RUN mkdir /home/dev \
  && sed -i 's|^ *PATH=.*|  :|' /etc/profile \
  && sed -i '1i [ "$(id -u)" != 0 ] || [ "$(stat -c %u /opt/glomers)" = 0 ] || exec as-owner bash' /etc/bash.bashrc \
  && echo '[ "$(id -u)" != 0 ] || [ "$(stat -c %u /opt/glomers)" = 0 ] || exec as-owner "$0" "$@"' >/etc/mavenrc \
  && for program in /bin/bash /opt/glomers/target/glomers /opt/maelstrom/maelstrom; do \
    printf '#!/bin/sh\nexec as-owner %s "$@"\n' "$program" >"/usr/local/bin/${program##*/}"; \
  done \
  && chmod 755 /usr/local/bin/*
WORKDIR /opt/glomers
ENTRYPOINT ["as-owner"]
CMD ["sleep", "infinity"]

# Without buildx, Docker builds every stage above its target, so these two come after maelstrom.
FROM golang:1.26 AS go
FROM node:26-slim AS nodejs

FROM maelstrom AS dev
# hadolint ignore=DL3008
RUN apt-get update \
  && apt-get install --yes --no-install-recommends chromium firefox-esr gcc less libatomic1 libc6-dev pipx python3 wabt \
  && rm -rf /var/lib/apt/lists/*
COPY --from=go /usr/local/go /usr/local/go
COPY --from=nodejs /usr/local /usr/local
COPY --from=rust:1-slim /usr/local/cargo /usr/local/cargo
COPY --from=rust:1-slim /usr/local/rustup /usr/local/rustup
# Any user can write Go's caches.
ENV RUSTUP_HOME=/usr/local/rustup GOCACHE=/tmp/go/cache GOPATH=/tmp/go/path \
  PATH=$PATH:/usr/local/go/bin:/usr/local/cargo/bin
RUN CARGO_HOME=/usr/local/cargo rustup component add clippy rustfmt \
  && CARGO_HOME=/usr/local/cargo rustup target add wasm32-wasip1-threads \
  && chmod -R a+w /usr/local/rustup \
  && pipx install --global ruff mypy

FROM base AS runtime
# hadolint ignore=DL3008
RUN apt-get update \
  && apt-get install --yes --no-install-recommends libatomic1 python3 \
  && rm -rf /var/lib/apt/lists/*
# glomers simulate --go builds a node with Go, and runs it in Node.js.
COPY --from=go /usr/local/go /usr/local/go
COPY --from=nodejs /usr/local/bin/node /usr/local/bin/node
# Any user may write here: docker run --user chooses one. Existing volumes belong to uid 1001.
RUN useradd --uid 1001 --no-create-home --home-dir /results glomers \
  && install --directory --owner=glomers --group=glomers --mode=1777 /results
# Maven and Go keep their caches in the home, which a user from docker run --user lacks
ENV HOME=/results PATH=$PATH:/usr/local/go/bin
WORKDIR /results
VOLUME /results
ENTRYPOINT ["/opt/glomers/target/glomers"]
CMD ["--help"]

FROM quay.io/quarkus/ubi9-quarkus-mandrel-builder-image:jdk-25 AS build-native
COPY --chown=quarkus:quarkus . /opt/glomers/
USER quarkus
WORKDIR /opt/glomers
RUN --mount=type=cache,target=/home/quarkus/.m2,uid=1001 ./mvnw -q package -Dnative -Dquickly \
  && chmod -R a+rX config target

FROM runtime AS native
COPY --from=build-native /opt/glomers/config /opt/glomers/config
COPY --from=build-native /opt/glomers/target/nodes /opt/glomers/target/nodes
COPY --from=build-native /opt/glomers/target/textbook /opt/glomers/target/textbook
COPY --from=build-native /opt/glomers/target/glomers /opt/glomers/target/glomers
COPY --from=build-native /opt/glomers/target/quarkus-app/library /opt/glomers/target/quarkus-app/library
COPY --from=build-native /opt/glomers/target/quarkus-app/quarkus-run /opt/glomers/target/quarkus-app/quarkus-run
USER glomers

FROM jdk AS build
WORKDIR /opt/glomers
COPY . .
RUN --mount=type=cache,target=/root/.m2 ./mvnw -q package -Dquickly \
  && rm target/quarkus-app/glomers.jsa \
  && chmod -R a+rX config target

FROM runtime AS glomers
COPY --from=build /opt/glomers/config /opt/glomers/config
COPY --from=build /opt/glomers/target/glomers /opt/glomers/target/glomers
COPY --from=build /opt/glomers/target/nodes /opt/glomers/target/nodes
COPY --from=build /opt/glomers/target/textbook /opt/glomers/target/textbook
COPY --from=build /opt/glomers/target/quarkus-app /opt/glomers/target/quarkus-app
# The class archive is made here, because it fits only one modification time of the jar, and COPY
# may round that time. Without the archive, 25 nodes can miss Maelstrom's limit for their start.
RUN sh /opt/glomers/target/quarkus-app/launcher/train.sh java /opt/glomers/target/quarkus-app
USER glomers
