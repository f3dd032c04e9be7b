# The Faultline image, for machines without Node.js. Build it with docker/faultline-image.sh.
#
# BASE is any image with Node 20.19 or newer.
ARG BASE=node:24-bookworm-slim
FROM ${BASE}
COPY . /opt/faultline
ENV PATH=/opt/faultline/node_modules/.bin:$PATH
WORKDIR /work
ENTRYPOINT ["faultline"]
CMD ["--help"]
