# The image in which ClusterFuzzLite, or OSS-Fuzz, runs build.sh.
FROM gcr.io/oss-fuzz-base/base-builder:ubuntu-24-04
RUN apt-get update && apt-get install -y libjson-c-dev patch pkg-config zip zlib1g-dev && pip3 install meson ninja
# The distribution of the image may have a version of xxHash before the final XXH3.
ADD https://raw.githubusercontent.com/Cyan4973/xxHash/v0.8.2/xxhash.h /usr/include/xxhash.h
RUN chmod 644 /usr/include/xxhash.h
# ClusterFuzzLite builds the image from the whole project, OSS-Fuzz from the files of this folder alone.
COPY . $SRC/raftsim
RUN cd $SRC && if [ ! -e raftsim/meson.build ]; then \
        repository=$(sed -n 's/^main_repo: *//p' raftsim/project.yaml | tr -d "\"'") && \
        rm -r raftsim && git clone --depth 1 "$repository" raftsim; \
    fi && cp raftsim/.clusterfuzzlite/build.sh build.sh
WORKDIR $SRC/raftsim
