FROM scratch
COPY probe /probe
COPY root /
ENV FROM_IMAGE=1
ENTRYPOINT ["/probe"]
