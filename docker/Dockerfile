# The image for the built-in nodes and the helpers: Faultline's bundles, plus the tools for clock and network faults.
#
# BASE is any Debian-like image with Node 20.19 or newer. If no registry is reachable, docker/base-from-debian.sh builds one that
# already has all packages, so that the build needs no network.
ARG BASE=node:22-bookworm-slim
FROM ${BASE}

USER root

RUN set -eu; missing=''; \
    command -v node >/dev/null || { echo 'the base image has no node in its PATH' >&2; exit 1; }; \
    command -v iptables >/dev/null || missing="$missing iptables"; \
    command -v tc >/dev/null || missing="$missing iproute2"; \
    ls /usr/lib/*/faketime/libfaketime.so.1 >/dev/null 2>&1 || missing="$missing libfaketime"; \
    if [ -n "$missing" ]; then \
      command -v apt-get >/dev/null || { echo "the base image lacks$missing and has no apt-get to install it" >&2; exit 1; }; \
      apt-get update -qq; \
      # An interrupted build starts again, so nothing has to be synced.
      DEBIAN_FRONTEND=noninteractive apt-get install -y -q --no-install-recommends \
        -o Dpkg::Use-Pty=0 -o Dpkg::Options::=--force-unsafe-io $missing; \
      rm -rf /var/lib/apt/lists/*; \
    fi

# The official Node.js images already have a user with this ID, under another name.
RUN set -eu; \
    group=$(getent group 1000 | cut -d: -f1); \
    case "$group" in \
      faultline) ;; \
      '') groupadd --gid 1000 faultline ;; \
      *) groupmod --new-name faultline "$group" ;; \
    esac; \
    user=$(getent passwd 1000 | cut -d: -f1); \
    case "$user" in \
      faultline) ;; \
      '') useradd --uid 1000 --gid 1000 --no-create-home --home-dir /data --shell /bin/sh faultline ;; \
      *) usermod --login faultline --gid 1000 --home /data "$user" ;; \
    esac; \
    mkdir -p /data /run/faultline /opt/faultline; \
    chown 1000:1000 /data /run/faultline

COPY program/ /opt/faultline/
