# Adds a static BusyBox to the helper image. Nodes that run a store's own image mount it, because that image may have no shell.
#
# BASE is any Debian-like image with Node 20.19 or newer.
ARG BASE=node:22-bookworm-slim
FROM ${BASE}

USER root

RUN set -eu; \
    if ! dpkg-query -W -f='${db:Status-Status}' busybox-static 2>/dev/null | grep -qx installed; then \
      command -v apt-get >/dev/null || { echo 'the base image lacks busybox-static and has no apt-get to install it' >&2; exit 1; }; \
      apt-get update -qq; \
      DEBIAN_FRONTEND=noninteractive apt-get install -y -q --no-install-recommends \
        -o Dpkg::Use-Pty=0 -o Dpkg::Options::=--force-unsafe-io busybox-static; \
      rm -rf /var/lib/apt/lists/*; \
    fi; \
    mkdir -p /.faultline/bin; \
    chmod 1777 /.faultline; \
    cd /.faultline/bin; \
    cp "$(command -v busybox)" busybox; \
    for name in $(./busybox --list); do [ -e "$name" ] || ln -s busybox "$name"; done; \
    # Debian builds BusyBox without cksum.
    [ -e cksum ] || { \
      printf '%s\n' '#!/.faultline/bin/sh' 'for file; do echo "$((0x$(crc32 <"$file"))) $(wc -c <"$file") $file"; done' >cksum; \
      chmod 0755 cksum; \
    }
