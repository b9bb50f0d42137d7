# .github/workflows/cluster.yml for a linked cluster project, with a copy of plumb's action.yml in .github/actions/plumb.
# docs/guide/ci.md of plumb lists the variables, secrets and environments.
name: cluster
on:
  pull_request:
  schedule:
    - cron: "17 5 * * *"

# Either the full hash of a commit of plumb and its repository, or the URL of plumb-VERSION.tar.gz and its digest.
env:
  PLUMB_REPOSITORY: ""
  PLUMB_REVISION: ""
  PLUMB_ARCHIVE: ""
  PLUMB_SHA256: ""

permissions:
  contents: read

jobs:
  settings:
    if: github.event_name == 'pull_request'
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/plumb
        with:
          command: lint site.yml
          repository: ${{ env.PLUMB_REPOSITORY }}
          revision: ${{ env.PLUMB_REVISION }}
          archive: ${{ env.PLUMB_ARCHIVE }}
          sha256: ${{ env.PLUMB_SHA256 }}

  plan:
    needs: settings
    if: github.event.pull_request.head.repo.full_name == github.repository && github.event.pull_request.user.login != 'dependabot[bot]'
    runs-on: ubuntu-24.04
    environment: plan
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/plumb
        with:
          command: plan site.yml -o site.plan
          repository: ${{ env.PLUMB_REPOSITORY }}
          revision: ${{ env.PLUMB_REVISION }}
          archive: ${{ env.PLUMB_ARCHIVE }}
          sha256: ${{ env.PLUMB_SHA256 }}
          key: ${{ secrets.SSH_KEY }}
          known-hosts: ${{ vars.KNOWN_HOSTS }}
          vault-password: ${{ secrets.VAULT_PASSWORD }}
          plan-key: ${{ secrets.PLUMB_PLAN_KEY }}
      - uses: actions/upload-artifact@v7
        with:
          name: plan-${{ github.event.pull_request.head.sha }}
          path: site.plan
          overwrite: true

  drift:
    if: github.event_name == 'schedule'
    runs-on: ubuntu-24.04
    environment: production
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/plumb
        with:
          command: check site.yml
          repository: ${{ env.PLUMB_REPOSITORY }}
          revision: ${{ env.PLUMB_REVISION }}
          archive: ${{ env.PLUMB_ARCHIVE }}
          sha256: ${{ env.PLUMB_SHA256 }}
          key: ${{ secrets.SSH_KEY }}
          known-hosts: ${{ vars.KNOWN_HOSTS }}
          vault-password: ${{ secrets.VAULT_PASSWORD }}
          fail-on-drift: "true"
      - uses: ./.github/actions/plumb
        if: ${{ !cancelled() }}
        with:
          command: status
          repository: ${{ env.PLUMB_REPOSITORY }}
          revision: ${{ env.PLUMB_REVISION }}
          archive: ${{ env.PLUMB_ARCHIVE }}
          sha256: ${{ env.PLUMB_SHA256 }}
          key: ${{ secrets.SSH_KEY }}
          known-hosts: ${{ vars.KNOWN_HOSTS }}
          vault-password: ${{ secrets.VAULT_PASSWORD }}
          fail-on-drift: "true"
