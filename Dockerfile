# raftsim with Go, a C and C++ compiler, and pytest (docs/guide/1-install.md). tests/install/docker.sh runs these steps in chroots.
FROM debian:12 AS build
COPY . /source
RUN /source/dev release "$(uname -m)" && \
    mkdir /raftsim && tar -xzf /source/build-release/dist/*.tar.gz -C /raftsim --strip-components=1
RUN apt-get install -y -qq --no-install-recommends ca-certificates golang-go && /source/tools/setup/toolchain.sh go 1.27.5 /go

FROM debian:13
RUN apt-get update -qq && apt-get install -y -qq --no-install-recommends ca-certificates g++ git make python3-pytest && \
    rm -rf /var/lib/apt/lists/*
COPY --from=build /go /usr/local/go
COPY --from=build /raftsim /usr/local
RUN ln -s ../go/bin/go ../go/bin/gofmt /usr/local/bin
# The mounted directory belongs to another user, so git would refuse to tell Go its revision.
RUN git config --system safe.directory '*'
WORKDIR /work
