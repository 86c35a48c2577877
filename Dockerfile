# raftsim with Go, GCC, Python and pytest (docs/guide/1-install.md). tests/install/docker.sh runs these steps in chroots.
FROM debian:12 AS build
COPY . /source
RUN /source/dev release "$(uname -m)" && \
    mkdir /raftsim && tar -xzf /source/build-release/dist/*.tar.gz -C /raftsim --strip-components=1
RUN apt-get install -y -qq --no-install-recommends ca-certificates golang-go python3-pip && \
    /source/tools/setup/toolchain.sh go 1.27.5 /opt/go && /source/tools/setup/toolchain.sh gcc 16.2.0 /opt/gcc && \
    /source/tools/setup/toolchain.sh python 3.15.1 /opt/python && /opt/python/bin/python3 -m pip install --quiet pytest==9.2.0

FROM debian:13
RUN apt-get update -qq && apt-get install -y -qq --no-install-recommends binutils ca-certificates git libc6-dev make && \
    rm -rf /var/lib/apt/lists/*
COPY --from=build /opt /opt
COPY --from=build /raftsim /usr/local
ENV PATH=/opt/gcc/bin:/opt/python/bin:/opt/go/bin:/usr/local/bin:/usr/bin:/bin
# The mounted directory belongs to another user, so git would refuse to tell Go its revision.
RUN git config --system safe.directory '*'
WORKDIR /work
