# Glomers, Maelstrom and Maelstrom's drawing tools. Build and run it with compose.yaml.
FROM eclipse-temurin:25-jdk-noble AS build
WORKDIR /opt/glomers
COPY . .
RUN --mount=type=cache,target=/root/.m2 ./mvnw -q package -Dquickly \
  && rm target/quarkus-app/glomers.jsa

FROM eclipse-temurin:25-jdk-noble
SHELL ["/bin/bash", "-o", "pipefail", "-c"]
# hadolint ignore=DL3008
RUN apt-get update \
  && apt-get install --yes --no-install-recommends bzip2 ca-certificates curl git gnuplot-nox graphviz libatomic1 python3 \
  && rm -rf /var/lib/apt/lists/*
# glomers simulate --go builds a node with Go, and runs it in Node.js.
COPY --from=golang:1.26 /usr/local/go /usr/local/go
COPY --from=node:26-slim /usr/local/bin/node /usr/local/bin/node
ENV PATH=$PATH:/usr/local/go/bin
ARG MAELSTROM_VERSION=0.2.4
RUN curl --fail --location --silent --show-error \
    "https://github.com/jepsen-io/maelstrom/releases/download/v$MAELSTROM_VERSION/maelstrom.tar.bz2" \
  | tar --extract --bzip2 --directory /opt
ENV MAELSTROM=/opt/maelstrom PATH=$PATH:/opt/maelstrom:/opt/glomers/target
COPY --from=build /opt/glomers/config /opt/glomers/config
COPY --from=build /opt/glomers/target/glomers /opt/glomers/target/glomers
COPY --from=build /opt/glomers/target/nodes /opt/glomers/target/nodes
COPY --from=build /opt/glomers/target/textbook /opt/glomers/target/textbook
COPY --from=build /opt/glomers/target/quarkus-app /opt/glomers/target/quarkus-app
# The class archive is made here, because it fits only one modification time of the jar, and COPY
# may round that time. Without the archive, 25 nodes can miss Maelstrom's limit for their start.
RUN sh /opt/glomers/target/quarkus-app/launcher/train.sh java /opt/glomers/target/quarkus-app
# Any user may write here: docker run --user chooses one
RUN useradd --no-create-home --home-dir /results glomers \
  && install --directory --owner=glomers --group=glomers --mode=1777 /results
# Maven and Go keep their caches in the home, which a user from docker run --user lacks
ENV HOME=/results
# Java ignores HOME for a user in /etc/passwd, where the base image has root and ubuntu (uid 1000)
RUN sed -i -E 's#:/(root|home/[^:]+):#:/results:#' /etc/passwd
USER glomers
WORKDIR /results
VOLUME /results
EXPOSE 8080
ENTRYPOINT ["/opt/glomers/target/glomers"]
CMD ["--help"]
