# Runs all checks on the main branch every night.
name: nightly
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  full:
    uses: ./.github/workflows/ci.yml
    with: {script: .ci/full}

  numbers:
    uses: ./.github/workflows/ci.yml
    with: {script: .ci/numbers}
