# Publishes the image, the chart, the jar and the kubectl plugin of a tag like v0.1.0. CONTRIBUTING.md describes a release.
name: release
on:
  push:
    tags: ["v*"]

permissions:
  contents: write # creates the GitHub release
  packages: write # pushes the image and the chart
  id-token: write # signs them with this workflow's identity

jobs:
  tag:
    permissions: {contents: read}
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v7
        with: {persist-credentials: false}
      - run: .ci/release check "$GITHUB_REF_NAME"

  full:
    needs: tag
    permissions: {contents: read}
    uses: ./.github/workflows/ci.yml
    with: {script: .ci/full}

  # The plugin's Java. Temurin 25 can link a runtime only for its own platform.
  runtime:
    needs: tag
    permissions: {contents: read}
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm, macos-15, macos-15-intel, windows-2025]
    runs-on: ${{ matrix.runner }}
    steps:
      - uses: actions/checkout@v7
        with: {persist-credentials: false}
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: 25}
      - name: Link the runtime, and keep its permissions in an archive
        shell: bash
        run: |
          deploy/link-runtime runtimes
          "$(echo runtimes/*)/bin/java" -version
          COPYFILE_DISABLE=1 tar -cf runtime.tar runtimes
      - uses: actions/upload-artifact@v6
        with: {name: "runtime-${{ matrix.runner }}", path: runtime.tar, retention-days: 7}

  release:
    needs: [full, runtime]
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: 17, cache: maven}
      - name: Name the image
        id: version
        run: |
          echo "version=${GITHUB_REF_NAME#v}" >>"$GITHUB_OUTPUT"
          echo "REGISTRY=ghcr.io/${GITHUB_REPOSITORY_OWNER,,}" >>"$GITHUB_ENV" # names of images have no capital letters

      - name: Build and test
        run: ./mvnw --batch-mode --no-transfer-progress -Pstress verify
      - name: Check the chart
        run: deploy/check
      - name: Look for known vulnerabilities in the bill of materials
        uses: anchore/scan-action@v7
        with: {sbom: agent/target/bom.json, severity-cutoff: high, only-fixed: true, output-format: table}

      - uses: actions/download-artifact@v7
        with: {pattern: runtime-*, path: "${{ runner.temp }}"}
      - uses: azure/setup-helm@v5
      - name: Write the files of the release
        run: |
          for archive in "$RUNNER_TEMP"/runtime-*/runtime.tar; do tar -xf "$archive" -C "$RUNNER_TEMP"; done
          RUNTIMES=$RUNNER_TEMP/runtimes .ci/release files "$RUNNER_TEMP/dist" "$REGISTRY" "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"

      - uses: docker/setup-qemu-action@v4
      - uses: docker/setup-buildx-action@v4
      - name: Run the demo in the image of each platform
        run: |
          for arch in amd64 arm64; do
            docker buildx build --platform "linux/$arch" --load --tag "candidate:$arch" .
            docker run --detach --rm --name demo --platform "linux/$arch" --read-only --tmpfs /tmp --publish 127.0.0.1:10990:10990 \
              "candidate:$arch" --demo --web.listen-address=:10990
            curl --silent --show-error --fail --retry 100 --retry-delay 3 --retry-all-errors http://127.0.0.1:10990/metrics |
              grep --count ^kubepods_container_cpu_throttle_ratio
            docker stop demo
          done
      # The bill of materials has neither Debian's packages nor the Java runtime.
      - name: Look for known vulnerabilities in the image for amd64
        uses: anchore/scan-action@v7
        with: {image: "docker:candidate:amd64", severity-cutoff: high, only-fixed: true, output-format: table}
      - name: Look for known vulnerabilities in the image for arm64
        uses: anchore/scan-action@v7
        with: {image: "docker:candidate:arm64", severity-cutoff: high, only-fixed: true, output-format: table}

      - uses: docker/login-action@v4
        with: {registry: ghcr.io, username: "${{ github.actor }}", password: "${{ github.token }}"}
      - uses: sigstore/cosign-installer@v3
      - name: Push the image, from the layers that were built above
        id: image
        uses: docker/build-push-action@v7
        with:
          context: .
          platforms: linux/amd64,linux/arm64
          tags: ${{ env.REGISTRY }}/kubepods-exporter:${{ steps.version.outputs.version }}
          provenance: true
          sbom: true
          push: true
      - name: Sign the image
        run: cosign sign --yes "$REGISTRY/kubepods-exporter@${{ steps.image.outputs.digest }}"

      - name: Push and sign the chart, which uses the published image
        run: |
          helm push "$RUNNER_TEMP"/dist/*.tgz "oci://$REGISTRY/charts" 2>&1 | tee push.log
          cosign sign --yes "$REGISTRY/charts/kubepods-exporter@$(sed -n 's/^Digest: //p' push.log)"
      - name: Create the GitHub release
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          (cd "$RUNNER_TEMP/dist" && cosign sign-blob --yes --bundle SHA256SUMS.sigstore.json SHA256SUMS)
          gh release create "$GITHUB_REF_NAME" "$RUNNER_TEMP"/dist/* --verify-tag --generate-notes
