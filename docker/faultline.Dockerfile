# The Faultline image, for machines without Node.js or without Linux. Build it with docker/faultline-image.sh.
#
# BASE is any image with a supported Node.js. It must be like Debian if the checkout has no binaries for its architecture.
ARG BASE=node:26-trixie-slim

# Compiles the simulator, the clock tracer and the packet capture if they are missing, as in a checkout on a Mac.
FROM ${BASE} AS build
COPY . /opt/faultline
RUN set -eu; cd /opt/faultline/checkout; \
    case $(uname -m) in aarch64) architecture=arm64/ ;; *) architecture= ;; esac; \
    simulator=dist/harness/simulator clock=dist/harness/core/clock-skew capture=dist/docker/capture; \
    binaries="$simulator/${architecture}faultline-simulator $clock/${architecture}faultline-clock $capture/${architecture}faultline-capture"; \
    if ! ls $binaries >/dev/null 2>&1; then \
      apt-get update -qq; \
      DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends \
        -o Dpkg::Use-Pty=0 -o Dpkg::Options::=--force-unsafe-io gcc libc6-dev musl-tools; \
      node $simulator/native/build-binary.js; \
      node $clock/build-binary.js; \
      node $capture/build-binary.js; \
      cp --parents $binaries ../node_modules/faultline; \
    fi; \
    rm -r /opt/faultline/checkout

FROM ${BASE}
COPY --from=build /opt/faultline /opt/faultline
ENV PATH=/opt/faultline/node_modules/.bin:$PATH
WORKDIR /work
ENTRYPOINT ["faultline"]
CMD ["--help"]
