# Tests pull requests and the main branch.
name: test
on:
  pull_request:
  push:
    branches: [main]

permissions:
  contents: read

concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  unit:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
        with: {persist-credentials: false}
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: 17, cache: maven}
      - run: ./mvnw --batch-mode --no-transfer-progress -Pstress verify

  all:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    container:
      image: debian:12
      # The image's build mounts file systems. User-mode Linux executes its memory, which is a file in /dev/shm.
      options: --init --privileged --tmpfs /dev/shm:exec,size=12g
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends bzip2 ca-certificates curl git unzip zstd
      - uses: actions/checkout@v7
        with: {persist-credentials: false, fetch-depth: 0} # the released commits are built too
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          cache: maven
          java-version: |
            25
            17
      - uses: actions/setup-node@v7
        with: {node-version: 20}
      - uses: mamba-org/setup-micromamba@v3
        with: {micromamba-binary-path: /usr/local/bin/micromamba, init-shell: none}
      - uses: actions/cache@v5
        with:
          path: /var/cache/kubepods-lab/kernel-*
          key: kernel-${{ hashFiles('agent/lab/build-kernel') }}
      - run: |
          git config --global --add safe.directory "$PWD"
          mkdir -p /usr/lib/jvm && cp -a "$JAVA_HOME_25_X64/." /usr/lib/jvm/temurin-25
          .ci/run
