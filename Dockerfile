# The image of the Kubernetes job in docs/teachers/scaling.md: docker build --tag raft-lab-kit:latest .
FROM node:24.19.0-bookworm-slim@sha256:a9f5f7c91a432850b2a8a7797adf5eadb6c733ceed61167806cee7ea7fbc29df AS base

# Only this stage has the reference. The image gets nothing from it but the package.
FROM base AS pack
WORKDIR /kit
COPY . .
RUN npm ci --ignore-scripts && mkdir /package && npm pack --pack-destination /package

FROM base
COPY --from=pack /package /package
RUN npm install --global --ignore-scripts /package/raft-lab-kit-*.tgz && npm cache clean --force
# The user "node" of the base image. Kubernetes can verify runAsNonRoot only for a number.
USER 1000:1000
WORKDIR /home/node
RUN raft-lab doctor
ENTRYPOINT ["raft-lab"]
