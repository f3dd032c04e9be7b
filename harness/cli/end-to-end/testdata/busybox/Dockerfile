# A small image with a shell and a web server. BASE is the helper image.
ARG BASE
FROM ${BASE} AS toolbox
FROM scratch
COPY --from=toolbox /.faultline/bin /bin
ARG VERSION
ENV VERSION=${VERSION}
ENTRYPOINT ["/bin/sh", "-ec"]
