# The image for nodes that run a system under test.
#
# BASE is any Debian-like image, or one from a system's own Dockerfile. Only missing packages are installed, so that a base with all of
# them (see FAULTLINE_BASE_PACKAGES in docker/base-from-debian.sh) needs no network.
ARG BASE
FROM ${BASE}

ARG PACKAGES=''
USER root

RUN set -eu; missing=''; \
    for package in $PACKAGES libfaketime; do \
      dpkg-query -W -f='${db:Status-Status}' "$package" 2>/dev/null | grep -qx installed || missing="$missing $package"; \
    done; \
    # Without libfaketime only clock faults are unavailable.
    if [ "$missing" = ' libfaketime' ] && ! command -v apt-get >/dev/null; then missing=''; fi; \
    if [ -n "$missing" ]; then \
      command -v apt-get >/dev/null || { echo "the base image lacks$missing and has no apt-get to install it" >&2; exit 1; }; \
      # Otherwise the packages would start their services during the build.
      [ -e /usr/sbin/policy-rc.d ] || { printf '#!/bin/sh\nexit 101\n' >/usr/sbin/policy-rc.d; chmod 0755 /usr/sbin/policy-rc.d; }; \
      apt-get update -qq; \
      # Some Java packages create symlinks in the man page directory.
      mkdir -p /usr/share/man/man1; \
      # An interrupted build starts again, so nothing has to be synced.
      DEBIAN_FRONTEND=noninteractive apt-get install -y -q --no-install-recommends \
        -o Dpkg::Use-Pty=0 -o Dpkg::Options::=--force-unsafe-io $missing; \
      rm -rf /var/lib/apt/lists/*; \
    fi

# The official Node.js images already have a user with this ID, under another name.
RUN set -eu; \
    if command -v useradd >/dev/null; then \
      getent group 1000 >/dev/null || groupadd --gid 1000 faultline; \
      user=$(getent passwd 1000 | cut -d: -f1); \
      case "$user" in \
        faultline) ;; \
        '') useradd --uid 1000 --gid 1000 --no-create-home --home-dir /data --shell /bin/sh faultline ;; \
        *) usermod --login faultline --gid 1000 --home /data "$user" ;; \
      esac; \
    fi; \
    mkdir -p /data /run/faultline; \
    chown 1000:1000 /data /run/faultline

ENTRYPOINT []
