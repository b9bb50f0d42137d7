name: plumb
description: Run a command of plumb, annotate the playbook, and write the job's summary.
inputs:
  command:
    description: "The command without the program: check site.yml. It can have several lines, and quotes as in a shell; nothing is expanded."
    required: true
  archive:
    description: URL or path of plumb-VERSION.tar.gz; not needed with a revision, or if plumb is in PATH.
    default: ""
  sha256:
    description: SHA-256 digest that the archive must have.
    default: ""
  repository:
    description: URL of plumb's git repository, to build plumb instead of taking an archive.
    default: ""
  revision:
    description: Full hash of the commit to build. The result is cached.
    default: ""
  requirements:
    description: File of roles and collections for ansible-galaxy; it is installed if it exists.
    default: ""
  vault-password:
    description: Password of the vault.
    default: ""
  key:
    description: Private key to log in with.
    default: ""
  known-hosts:
    description: Lines for ~/.ssh/known_hosts.
    default: ""
  plan-key:
    description: Key that signs plans.
    default: ""
  fail-on-drift:
    description: Whether exit status 2 fails the job.
    default: "false"
outputs:
  status:
    description: Exit status of plumb.
    value: ${{ steps.run.outputs.status }}
runs:
  using: composite
  steps:
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: "25"
    - if: inputs.revision != ''
      uses: actions/cache@v5
      with:
        path: ${{ runner.temp }}/plumb-build
        key: plumb-${{ inputs.revision }}
    - id: run
      shell: bash
      # These replace the job's variables of the same names, also if an input is empty.
      env:
        PLUMB_INPUT_COMMAND: ${{ inputs.command }}
        PLUMB_INPUT_ARCHIVE: ${{ inputs.archive }}
        PLUMB_INPUT_SHA256: ${{ inputs.sha256 }}
        PLUMB_INPUT_REPOSITORY: ${{ inputs.repository }}
        PLUMB_INPUT_REVISION: ${{ inputs.revision }}
        PLUMB_INPUT_REQUIREMENTS: ${{ inputs.requirements }}
        PLUMB_INPUT_VAULT_PASSWORD: ${{ inputs.vault-password }}
        PLUMB_INPUT_KEY: ${{ inputs.key }}
        PLUMB_INPUT_KNOWN_HOSTS: ${{ inputs.known-hosts }}
        PLUMB_INPUT_PLAN_KEY: ${{ inputs.plan-key }}
        PLUMB_INPUT_FAIL_ON_DRIFT: ${{ inputs.fail-on-drift }}
      run: |
        set +e -uo pipefail # plumb exits with 2 for pending changes
        # plumb gets the job's variables, so those of this script begin with an underscore, and no program gets the inputs.
        export -n "${!PLUMB_INPUT_@}"
        [ -z "$PLUMB_INPUT_PLAN_KEY" ] || export PLUMB_PLAN_KEY=$PLUMB_INPUT_PLAN_KEY
        refuse() {
          echo "::error::$1"
          echo status=5 >>"$GITHUB_OUTPUT"
          exit 5
        }
        # The words of the command, by the shell's rules for quotes, backslashes and comments.
        _words=() _word='' _begun='' _quote='' _text=${PLUMB_INPUT_COMMAND//$'\r\n'/$'\n'}$'\n'
        for ((_i = 0; _i < ${#_text}; _i++)); do
          _char=${_text:_i:1}
          case $_quote$_char in
            \'\' | \"\") _quote='' ;;
            \' | \") _quote=$_char _begun=1 ;;
            \\ | \"\\)
              _i=$((_i + 1))
              _char=${_text:_i:1}
              case $_quote$_char in
                *$'\n') ;;
                \"[!\"\\\$\`]) _word+=\\$_char ;;
                *) _word+=$_char _begun=1 ;;
              esac
              ;;
            ' ' | $'\t' | $'\n')
              [ -z "$_begun" ] || _words+=("$_word")
              _word='' _begun=''
              ;;
            \{)
              # JSON without quotes around it keeps its own.
              _json=${_text:_i} _json=${_json%%[$' \t\n']*}
              [[ $_json == \{\"*\} ]] || _json=$_char
              _word+=$_json _begun=1 _i=$((_i + ${#_json} - 1))
              ;;
            \#) if [ -n "$_begun" ]; then _word+=$_char; else until [ "${_text:_i:1}" = $'\n' ]; do _i=$((_i + 1)); done; fi ;;
            *) _word+=$_char _begun=1 ;;
          esac
        done
        [ -z "$_quote" ] || refuse "The input command has a quote that is not closed."
        [ -z "$_begun" ] || _words+=("$_word")
        [ "${#_words[@]}" != 0 ] || refuse "The input command is empty."
        if [ -z "$PLUMB_INPUT_ARCHIVE" ] && [ -n "${PLUMB_INPUT_REVISION-}" ]; then
          [[ $PLUMB_INPUT_REVISION =~ ^[0-9a-f]{40,64}$ ]] || refuse "The input revision must be the full hash of a commit, because the build is cached."
          PLUMB_INPUT_ARCHIVE=$RUNNER_TEMP/plumb-build/$PLUMB_INPUT_REVISION.tar.gz
          [ -e "$PLUMB_INPUT_ARCHIVE" ] || (
            mkdir -p "${PLUMB_INPUT_ARCHIVE%/*}" && cd "$(mktemp -d)" && git init -q && git fetch -q --depth 1 -- "${PLUMB_INPUT_REPOSITORY-}" "$PLUMB_INPUT_REVISION" &&
              git checkout -q FETCH_HEAD && PATH=$PWD/src/build/bin:$PATH mvn -q -B -Dmaven.test.skip=true -Dspotless.check.skip=true package && mv target/plumb-*.tar.gz "$PLUMB_INPUT_ARCHIVE"
          ) || refuse "plumb cannot be built. Check the inputs repository and revision; the runner needs Maven."
        fi
        if [ -n "$PLUMB_INPUT_ARCHIVE" ]; then
          mkdir -p "$RUNNER_TEMP/plumb"
          case $PLUMB_INPUT_ARCHIVE in
            http*) curl -fsSL "$PLUMB_INPUT_ARCHIVE" ;;
            *) cat "$PLUMB_INPUT_ARCHIVE" ;;
          esac >"$RUNNER_TEMP/plumb-archive" || refuse "The archive of plumb cannot be read."
          [ -z "${PLUMB_INPUT_SHA256-}" ] || echo "$PLUMB_INPUT_SHA256  $RUNNER_TEMP/plumb-archive" | sha256sum --check --status || refuse "The archive of plumb has another digest than the input sha256."
          tar xzf "$RUNNER_TEMP/plumb-archive" -C "$RUNNER_TEMP/plumb" --strip-components 1 || refuse "The archive of plumb cannot be read."
          PATH=$RUNNER_TEMP/plumb:$PATH
        fi
        command -v plumb >/dev/null || refuse "plumb is not installed. Set the inputs repository and revision, or archive."
        [ ! -e "${PLUMB_INPUT_REQUIREMENTS-}" ] || ansible-galaxy install -r "$PLUMB_INPUT_REQUIREMENTS" || refuse "ansible-galaxy cannot install the requirements."
        trap 'rm -f "$RUNNER_TEMP"/plumb-{key,vault,variables}' EXIT
        _login=() _vault=()
        if [ -n "$PLUMB_INPUT_KEY" ]; then
          (umask 077 && printf '%s\n' "$PLUMB_INPUT_KEY" >"$RUNNER_TEMP/plumb-key")
          _login=(--private-key "$RUNNER_TEMP/plumb-key")
        fi
        if [ -n "${PLUMB_INPUT_VAULT_PASSWORD-}" ]; then
          (umask 077 && printf '%s\n' "$PLUMB_INPUT_VAULT_PASSWORD" >"$RUNNER_TEMP/plumb-vault")
          _vault=(--vault-password-file "$RUNNER_TEMP/plumb-vault") _login+=("${_vault[@]}")
        fi
        if [ -n "$PLUMB_INPUT_KNOWN_HOSTS" ]; then
          # As ssh does, plumb reads the user's home directory. In a job that runs in a container, HOME is another one.
          _home=$(unset HOME && echo ~)
          mkdir -p "$_home/.ssh"
          printf '%s\n' "$PLUMB_INPUT_KNOWN_HOSTS" >>"$_home/.ssh/known_hosts"
        fi
        if [ "$EUID" = 0 ] && [ ! -O . ]; then
          # In a container, root runs in the checkout of the runner's user. As after sudo, plumb and git trust that user.
          SUDO_UID=$(stat -c %u .)
          SUDO_USER=$(id -nu "$SUDO_UID" 2>/dev/null) || SUDO_USER=$SUDO_UID
          export SUDO_UID SUDO_USER
        fi
        # An earlier step of the job may have left it.
        rm -f "$RUNNER_TEMP/plumb.md"
        _reports=(--report github=- --report markdown="$RUNNER_TEMP/plumb.md")
        case ${_words[0]} in
          apply | check | graph | plan | prune | run | undo | unlock | up | watch) _words+=(${_login[@]+"${_login[@]}"} "${_reports[@]}") ;;
          facts | record | status | test) _words+=(${_login[@]+"${_login[@]}"}) ;;
          fleet | runs) _words+=("${_reports[@]}") ;;
          inventory | vars) _words+=(${_vault[@]+"${_vault[@]}"}) ;;
          lint)
            [[ " ${_words[*]}" == *' --format'* ]] || _words+=(--format github)
            _words+=(${_vault[@]+"${_vault[@]}"})
            ;;
        esac
        _program=(plumb)
        if [[ ${_words[0]} == test && " ${_words[*]} " == *' --base'[\ =]* ]]; then
          _words+=("${_reports[@]}")
          # Twins are containers, which only root can make.
          if [ "$EUID" != 0 ]; then
            # sudo-rs ignores --preserve-env, and sudo logs its arguments, so the job's variables pass through a file.
            (umask 077 && env -0 -u USER -u LOGNAME -u SUDO_USER -u SUDO_UID -u SUDO_GID "PATH=$PATH:/usr/sbin:/sbin" >"$RUNNER_TEMP/plumb-variables")
            # shellcheck disable=SC2016 # for root's shell
            _program=(sudo bash -c 'while IFS= read -rd "" _each; do export -- "$_each" 2>/dev/null; done <"$0"; exec plumb "$@"' "$RUNNER_TEMP/plumb-variables")
          fi
        fi
        "${_program[@]}" "${_words[@]}"
        _status=$?
        echo "status=$_status" >>"$GITHUB_OUTPUT"
        [ ! -e "$RUNNER_TEMP/plumb.md" ] || cat "$RUNNER_TEMP/plumb.md" >>"$GITHUB_STEP_SUMMARY"
        if [ "$_status" = 2 ] && [ "$PLUMB_INPUT_FAIL_ON_DRIFT" != true ]; then
          _status=0
        fi
        exit "$_status"
