# Version 1 cannot read the data of version 2.
services:
  store:
    image: ${IMAGE:?}:2
    command:
      - |
        echo "starts on $$VERSION"
        [ "$$(cat /data/format || echo 0)" -le "$$VERSION" ] || { echo 'FATAL unknown data format'; exit 2; }
        echo "$$VERSION" >/data/format
        exec httpd -f -p 8080
    volumes: [data:/data]
volumes: { data: {} }
