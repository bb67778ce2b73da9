# docker compose -f docker/compose.yaml run --rm glomers maelstrom 3d
# docker compose -f docker/compose.yaml up serve
# docker compose -f docker/compose.yaml up -d --build dev
# docker compose -f docker/compose.yaml exec dev bash
name: glomers
services:
  glomers: &glomers
    image: glomers
    # Without this policy, Compose first tries to pull an image of that name from a registry.
    pull_policy: build
    build:
      context: ..
      dockerfile: docker/Dockerfile
    init: true
    volumes:
      - results:/results

  # The list of the stored runs, at http://localhost:8080
  serve:
    <<: *glomers
    command: serve --host 0.0.0.0
    ports:
      - 127.0.0.1:8080:8080

  # The same with native nodes
  native:
    <<: *glomers
    image: glomers-native
    build:
      context: ..
      dockerfile: docker/Dockerfile.native
    profiles:
      - native

  # A container for development: the source, mounted, and Maelstrom, whose results glomers serve shows at
  # http://localhost:8080. Results stay in store/, Maven's cache in a volume.
  dev:
    image: glomers-dev
    pull_policy: build
    build:
      context: .
      dockerfile: Dockerfile.dev
    init: true
    volumes:
      - ..:/opt/glomers
      - home:/home/dev
    ports:
      - 127.0.0.1:8080:8080
    profiles:
      - dev

volumes:
  home:
  results:
