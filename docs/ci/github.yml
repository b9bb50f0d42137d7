# .github/workflows/plumb.yml, with a copy of plumb's action.yml in .github/actions/plumb.
# docs/guide/ci.md of plumb lists the variables, secrets and environments.
name: plumb
on:
  pull_request:
  push:
    branches: [main]
  schedule:
    - cron: "17 5 * * *"
  workflow_dispatch:
    inputs:
      command:
        description: Approve a plan, plan main again, remove the leftovers, or take the last run back
        type: choice
        options:
          - approve
          - deploy
          - prune site.yml --yes
          - undo last --playbook site.yml
      digest:
        description: Digest of the plan to approve

# Either the full hash of a commit of plumb and its repository, or the URL of plumb-VERSION.tar.gz and its digest.
# They are in this file, because the pull request of a fork gets no variables.
env:
  PLUMB_REPOSITORY: ""
  PLUMB_REVISION: ""
  PLUMB_ARCHIVE: ""
  PLUMB_SHA256: ""
  # The hosts of all jobs, whatever the default in plumb.yml is.
  PLUMB_INVENTORY: inventory/production

permissions:
  contents: read

jobs:
  twins:
    if: github.event_name == 'pull_request'
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 2 # the checkout merges the pull request into main, which is its first parent
          persist-credentials: false
      - uses: ./.github/actions/plumb
        with:
          command: test site.yml -i ${{ env.PLUMB_INVENTORY }} --base HEAD^
          repository: ${{ env.PLUMB_REPOSITORY }}
          revision: ${{ env.PLUMB_REVISION }}
          archive: ${{ env.PLUMB_ARCHIVE }}
          sha256: ${{ env.PLUMB_SHA256 }}
          requirements: requirements.yml

  plan:
    if: >-
      github.event_name == 'pull_request' && github.event.pull_request.head.repo.full_name == github.repository &&
      github.event.pull_request.user.login != 'dependabot[bot]'
    runs-on: ubuntu-24.04
    environment: plan
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/plumb
        with:
          command: plan site.yml -i ${{ env.PLUMB_INVENTORY }} -o site.plan
          repository: ${{ env.PLUMB_REPOSITORY }}
          revision: ${{ env.PLUMB_REVISION }}
          archive: ${{ env.PLUMB_ARCHIVE }}
          sha256: ${{ env.PLUMB_SHA256 }}
          requirements: requirements.yml
          key: ${{ secrets.SSH_KEY }}
          known-hosts: ${{ vars.KNOWN_HOSTS }}
          vault-password: ${{ secrets.VAULT_PASSWORD }}
          plan-key: ${{ secrets.PLUMB_PLAN_KEY }}
      - uses: actions/upload-artifact@v7
        with:
          name: plan-${{ github.event.pull_request.head.sha }}
          path: site.plan
          overwrite: true

  deploy:
    if: github.event_name == 'push' || inputs.command == 'deploy'
    runs-on: ubuntu-24.04
    environment: production
    permissions:
      actions: read
      contents: read
      pull-requests: read
    # A waiting job gives way to a newer one, so each takes the newest main.
    concurrency: plumb
    steps:
      - uses: actions/checkout@v7
        with:
          ref: main
          fetch-depth: 0
      - name: Fetch the plans of the pull requests since the last direct push
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          for commit in $(git rev-list --first-parent --max-count 10 HEAD); do
            head=$(gh api "repos/$GITHUB_REPOSITORY/commits/$commit/pulls" --jq '[.[] | select(.merged_at)][0].head.sha // empty')
            [ -n "$head" ] || break
            gh run download --name "plan-$head" --dir ".reviewed/$commit" || echo "The pull request of $commit has no plan."
          done
      - uses: ./.github/actions/plumb
        with:
          command: plan site.yml -i ${{ env.PLUMB_INVENTORY }} -o site.plan
          repository: ${{ env.PLUMB_REPOSITORY }}
          revision: ${{ env.PLUMB_REVISION }}
          archive: ${{ env.PLUMB_ARCHIVE }}
          sha256: ${{ env.PLUMB_SHA256 }}
          requirements: requirements.yml
          key: ${{ secrets.SSH_KEY }}
          known-hosts: ${{ vars.KNOWN_HOSTS }}
          vault-password: ${{ secrets.VAULT_PASSWORD }}
          plan-key: ${{ secrets.PLUMB_PLAN_KEY }}
      - id: plan
        run: echo "digest=$(sha256sum site.plan | cut -d' ' -f1)" >>"$GITHUB_OUTPUT"
      - uses: actions/upload-artifact@v7
        with:
          name: plan-${{ steps.plan.outputs.digest }}
          path: site.plan
      - uses: ./.github/actions/plumb
        with:
          command: apply --plan site.plan --reviewed .reviewed --allow-declared
          repository: ${{ env.PLUMB_REPOSITORY }}
          revision: ${{ env.PLUMB_REVISION }}
          archive: ${{ env.PLUMB_ARCHIVE }}
          sha256: ${{ env.PLUMB_SHA256 }}
          requirements: requirements.yml
          key: ${{ secrets.SSH_KEY }}
          known-hosts: ${{ vars.KNOWN_HOSTS }}
          vault-password: ${{ secrets.VAULT_PASSWORD }}
          plan-key: ${{ secrets.PLUMB_PLAN_KEY }}
      - if: failure() && steps.plan.outputs.digest
        env:
          DIGEST: ${{ steps.plan.outputs.digest }}
        run: echo "If the plan was refused, read it. To apply it, run this workflow with the command approve and the digest $DIGEST." | tee -a "$GITHUB_STEP_SUMMARY"

  approve:
    if: inputs.command == 'approve'
    runs-on: ubuntu-24.04
    environment: production
    permissions:
      actions: read
      contents: read
    concurrency: plumb
    steps:
      - uses: actions/checkout@v7
        with:
          ref: main
          fetch-depth: 0
      - env:
          GH_TOKEN: ${{ github.token }}
          DIGEST: ${{ inputs.digest }}
        run: gh run download --name "plan-$DIGEST"
      - uses: ./.github/actions/plumb
        with:
          command: apply --plan site.plan --approve ${{ inputs.digest }} --allow-unknown
          repository: ${{ env.PLUMB_REPOSITORY }}
          revision: ${{ env.PLUMB_REVISION }}
          archive: ${{ env.PLUMB_ARCHIVE }}
          sha256: ${{ env.PLUMB_SHA256 }}
          requirements: requirements.yml
          key: ${{ secrets.SSH_KEY }}
          known-hosts: ${{ vars.KNOWN_HOSTS }}
          vault-password: ${{ secrets.VAULT_PASSWORD }}
          plan-key: ${{ secrets.PLUMB_PLAN_KEY }}

  drift:
    if: github.event_name == 'schedule'
    runs-on: ubuntu-24.04
    environment: production
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/plumb
        with:
          command: check site.yml -i ${{ env.PLUMB_INVENTORY }}
          repository: ${{ env.PLUMB_REPOSITORY }}
          revision: ${{ env.PLUMB_REVISION }}
          archive: ${{ env.PLUMB_ARCHIVE }}
          sha256: ${{ env.PLUMB_SHA256 }}
          requirements: requirements.yml
          key: ${{ secrets.SSH_KEY }}
          known-hosts: ${{ vars.KNOWN_HOSTS }}
          vault-password: ${{ secrets.VAULT_PASSWORD }}
          fail-on-drift: "true"

  manual:
    if: startsWith(inputs.command, 'prune') || startsWith(inputs.command, 'undo')
    runs-on: ubuntu-24.04
    environment: production
    concurrency: plumb
    steps:
      - uses: actions/checkout@v7
        with:
          ref: main
          fetch-depth: 0 # a prune compares the commits that were applied with its own
      - uses: ./.github/actions/plumb
        with:
          command: ${{ inputs.command }} -i ${{ env.PLUMB_INVENTORY }}
          repository: ${{ env.PLUMB_REPOSITORY }}
          revision: ${{ env.PLUMB_REVISION }}
          archive: ${{ env.PLUMB_ARCHIVE }}
          sha256: ${{ env.PLUMB_SHA256 }}
          requirements: requirements.yml
          key: ${{ secrets.SSH_KEY }}
          known-hosts: ${{ vars.KNOWN_HOSTS }}
          vault-password: ${{ secrets.VAULT_PASSWORD }}
