# Makes a draft of the release for a tag vVERSION. CONTRIBUTING.md has the steps before and after.
name: release
on:
  push:
    tags: ["v*"]
permissions:
  contents: write
jobs:
  release:
    runs-on: ubuntu-latest
    # It has the keys that sign the packages of the image.
    container: debian:13
    timeout-minutes: 30
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends binutils ca-certificates gh git maven mmdebstrap python3
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      # Debian's JDK would give a runtime that needs Debian's libraries.
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "25"
      # The checkout belongs to the runner's user, and the build asks git for the commit.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: src/build/bin/mvn -B -Prelease -Dmaven.test.skip=true package
      - name: Compare the tag with the version in pom.xml
        run: ls "target/plumb-${GITHUB_REF_NAME#v}.tar.gz"
      - run: system-tests/release/contents
      - name: Upload the files
        working-directory: target
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: cut -c67- SHA256SUMS | xargs gh release create "$GITHUB_REF_NAME" --draft --verify-tag --notes "See CHANGELOG.md." SHA256SUMS
