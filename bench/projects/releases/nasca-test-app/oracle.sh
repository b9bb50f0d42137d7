#!/bin/bash
# Succeeds if a visitor gets the greeting and the list of users.
set -eo pipefail

[[ $(ip netns exec peer curl -fs -m 3 "http://10.67.0.1:${port:-5000}/${front:-}") == *Hello* ]]
[[ $(ip netns exec peer curl -fs -m 3 "http://10.67.0.1:${port:-5000}/api/users") == *users* ]]
