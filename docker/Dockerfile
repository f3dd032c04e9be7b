# The image for the built-in nodes and the helpers: Faultline's bundles, plus the tools for faults.
#
# BASE is any Debian-like image with Node.js. Only missing packages are installed, so a base with all of them needs no network.
ARG BASE
FROM ${BASE}

USER root

RUN set -eu; missing=''; \
    command -v node >/dev/null || { echo 'the base image has no node in its PATH' >&2; exit 1; }; \
    for package in busybox-static e2fsprogs iproute2 iptables libfaketime; do \
      dpkg-query -W -f='${db:Status-Status}' "$package" 2>/dev/null | grep -qx installed || missing="$missing $package"; \
    done; \
    if [ -n "$missing" ]; then \
      command -v apt-get >/dev/null || { echo "the base image lacks$missing and has no apt-get to install it" >&2; exit 1; }; \
      apt-get update -qq; \
      # An interrupted build starts again, so nothing has to be synced.
      DEBIAN_FRONTEND=noninteractive apt-get install -y -q --no-install-recommends \
        -o Dpkg::Use-Pty=0 -o Dpkg::Options::=--force-unsafe-io $missing; \
      rm -rf /var/lib/apt/lists/*; \
    fi

# Nodes that run a store's own image mount this BusyBox, because that image may have no shell.
RUN set -eu; \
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
