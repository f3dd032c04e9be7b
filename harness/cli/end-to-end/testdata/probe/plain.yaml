# For plain Compose: the names that Docker does not know must not be looked up outside the container.
services:
  job: &resolver
    dns: [127.0.0.1]
    dns_opt: ['timeout:2', 'attempts:1']
  observer: *resolver
