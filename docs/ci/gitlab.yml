# .gitlab-ci.yml. docs/guide/ci.md of plumb lists the variables of the project.
variables:
  # Either the full hash of a commit of plumb and its repository, or the URL of plumb-VERSION.tar.gz and its digest.
  PLUMB_REPOSITORY: ""
  PLUMB_REVISION: ""
  PLUMB_ARCHIVE: ""
  PLUMB_SHA256: ""
  PLUMB_INVENTORY: inventory/production # the hosts of all jobs, whatever the default in plumb.yml is
  GIT_DEPTH: "0" # hosts name the commits that were applied

default:
  image: eclipse-temurin:25
  cache:
    key: plumb-$PLUMB_REVISION
    paths: [.plumb-build]
  before_script:
    # The docker executor clones with umask 0000, and plumb ignores settings that every user can write.
    - umask 022 && chmod -R go-w .
    # Each step exits with 1, because the jobs allow other statuses.
    - |
      need() { command -v "$1" >/dev/null || (apt-get update -qq && apt-get install -qqy --no-install-recommends "${2:-$1}") || exit 1; }
      need curl && need git
      _work=$(mktemp -d) _archive=$PWD/.plumb-build/$PLUMB_REVISION.tar.gz
      if [ -n "$PLUMB_ARCHIVE" ]; then
        _archive=$_work/archive
        curl -fsSL -o "$_archive" "$PLUMB_ARCHIVE" && echo "$PLUMB_SHA256  $_archive" | sha256sum --check || exit 1
      elif [ ! -e "$_archive" ]; then
        need mvn maven
        (mkdir -p .plumb-build && cd "$(mktemp -d)" && git init -q && git fetch -q --depth 1 -- "$PLUMB_REPOSITORY" "$PLUMB_REVISION" &&
          git checkout -q FETCH_HEAD && PATH=$PWD/src/build/bin:$PATH mvn -q -B -Dmaven.test.skip=true -Dspotless.check.skip=true package && mv target/plumb-*.tar.gz "$_archive") || exit 1
      fi
      mkdir "$_work/plumb" && tar xzf "$_archive" -C "$_work/plumb" --strip-components 1 || exit 1
      export PATH=$_work/plumb:$PATH
      install_roles() { [ ! -e requirements.yml ] || { need ansible-galaxy ansible-core && ansible-galaxy install --force -r requirements.yml; } || exit 1; }
      install_roles
      _login=''
      if [ -n "${SSH_KEY-}" ]; then
        mkdir -p ~/.ssh && cp "$KNOWN_HOSTS" ~/.ssh/known_hosts && chmod 600 "$SSH_KEY" ${VAULT_PASSWORD:+"$VAULT_PASSWORD"} || exit 1
        _login="--private-key $SSH_KEY ${VAULT_PASSWORD:+--vault-password-file $VAULT_PASSWORD}"
      fi

# It needs a privileged runner. Without "|| exit $?", older runners turn the status of each job into 1.
twins:
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
  variables:
    PLUMB_LAB_DIR: $CI_BUILDS_DIR/plumb-lab # a volume, because the lab cannot be on an overlay
  script:
    # Only a merged results pipeline has the first of these.
    - plumb test site.yml -i "$PLUMB_INVENTORY" --base "${CI_MERGE_REQUEST_TARGET_BRANCH_SHA:-$CI_MERGE_REQUEST_DIFF_BASE_SHA}" --report markdown=twins.md || exit $?
  artifacts:
    when: always
    expose_as: twins
    paths: [twins.md]

plan:
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event" && $CI_MERGE_REQUEST_SOURCE_PROJECT_ID == $CI_MERGE_REQUEST_PROJECT_ID
  environment: {name: plan, action: verify}
  script:
    - plumb plan site.yml -i "$PLUMB_INVENTORY" -o site.plan $_login --report markdown=plan.md --report gitlab=quality.json --report junit=junit.xml || exit $?
  allow_failure:
    exit_codes: 2
  artifacts:
    when: always
    paths: [site.plan, plan.md]
    reports:
      codequality: quality.json
      junit: junit.xml

.production:
  environment: production
  resource_group: plumb

# Status 6 means that the plan waits for the job approve.
deploy:
  extends: .production
  rules:
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH && $CI_PIPELINE_SOURCE == "push"
  script:
    # Jobs get their turns in any order, so each takes the newest commit.
    - git fetch -q origin "$CI_DEFAULT_BRANCH" && git checkout -q --detach FETCH_HEAD && git rev-parse HEAD >.planned && install_roles
    # The plans of the merge requests since the last direct push. The ref of a merged results pipeline ends with "merge".
    - |
      need jq
      api() { curl -fsSL --header @<(echo "PRIVATE-TOKEN: $READ_TOKEN") "$CI_API_V4_URL/projects/$CI_PROJECT_ID/$1" "${@:2}"; }
      for _commit in $(git rev-list --first-parent --max-count 10 HEAD); do
        _number=$(api "repository/commits/$_commit/merge_requests" | jq '[.[] | select(.state == "merged")][0].iid // empty')
        [ -n "$_number" ] || break
        for _ref in head merge; do
          api "jobs/artifacts/refs%2Fmerge-requests%2F$_number%2F$_ref/raw/site.plan?job=plan" --create-dirs -o ".reviewed/$_number-$_ref" || true
        done
      done
    - plumb plan site.yml -i "$PLUMB_INVENTORY" -o site.plan $_login --report markdown=plan.md || [ $? = 2 ]
    - plumb apply --plan site.plan --reviewed .reviewed --allow-declared $_login || exit $?
  allow_failure:
    exit_codes: 6
  artifacts:
    when: always
    paths: [site.plan, plan.md, .planned]

approve:
  extends: .production
  needs: [deploy]
  rules:
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH && $CI_PIPELINE_SOURCE == "push"
      when: manual
      allow_failure: true
  script:
    - git fetch -q origin "$CI_DEFAULT_BRANCH" && git checkout -q --detach "$(cat .planned)" && install_roles
    - plumb apply --plan site.plan --allow-unknown $_login

drift:
  environment: {name: production, action: verify}
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
  script:
    - plumb check site.yml -i "$PLUMB_INVENTORY" $_login --report junit=junit.xml
  artifacts:
    when: always
    reports:
      junit: junit.xml

prune:
  extends: .production
  rules:
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH && $CI_PIPELINE_SOURCE == "web"
      when: manual
  script:
    - plumb prune site.yml -i "$PLUMB_INVENTORY" --yes $_login
