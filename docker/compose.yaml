# In this directory, docker compose up starts only the service maelstrom, as the README shows.
# Every other service has a profile, so it starts only when a command names it:
#
#   docker compose run --rm glomers maelstrom 3d
#   docker compose up serve
#   docker compose up -d --build dev
#   docker compose exec dev bash
#   docker compose --profile '*' down
#
# maelstrom, serve and dev all publish port 8080, so stop one before you start another. From the top
# of the repository, write docker compose -f docker/compose.yaml.
name: glomers
services:
  # A JDK and Maelstrom, with the source mounted. Results stay in store/, and Maven's downloads in a
  # volume. maelstrom serve and glomers serve show the results at http://localhost:8080.
  maelstrom: &mounted
    # With this policy, Compose rebuilds an outdated image, and never asks a registry for the image.
    pull_policy: build
    build: &build
      context: ..
      dockerfile: docker/Dockerfile
      target: maelstrom
    init: true
    volumes:
      # With :z, SELinux lets the container use the source.
      - ..:/opt/glomers:z
      - home:/home/dev
    ports:
      - 127.0.0.1:8080:8080

  # The same with the tools for the project's own tests
  dev:
    <<: *mounted
    build:
      <<: *build
      target: dev
    profiles:
      - dev

  # A built Glomers, whose results stay in a volume
  glomers: &built
    image: glomers
    pull_policy: build
    build:
      <<: *build
      target: glomers
    init: true
    volumes:
      - results:/results
    profiles:
      - glomers

  # The list of the runs in that volume, at http://localhost:8080
  serve:
    <<: *built
    # Two services that build the same tag in parallel can fail with "image already exists".
    image: glomers-serve
    command: serve --host 0.0.0.0
    ports:
      - 127.0.0.1:8080:8080
    profiles:
      - serve

  # The same as glomers, with native nodes
  native:
    <<: *built
    image: glomers-native
    build:
      <<: *build
      target: native
    profiles:
      - native

volumes:
  home:
  results:
