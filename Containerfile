# Builds logquake from source, for this machine's processor; with `docker` or `podman`:
#
#   docker build -t logquake -f Containerfile .
#   docker run --rm -v "$PWD:/work" logquake run users-table-to-replica --seed 1
FROM debian:12 AS build
COPY . /logquake
WORKDIR /logquake
RUN bash -c '. cmake/machine.sh && install_packages static && mkdir -p build && configure dist && build dist'

FROM scratch
COPY --from=build /logquake/build/dist/self-contained/logquake /usr/bin/logquake
WORKDIR /work
ENTRYPOINT ["/usr/bin/logquake"]
