# Installs docker, with two images and containers that run or are stopped.
# shellcheck shell=sh
if ! docker image inspect gen:2 >/dev/null 2>&1; then
  apt-get install -qq --no-install-recommends docker.io busybox-static python3-requests >/dev/null 2>&1 && systemctl start docker || exit
  mkdir -p /srv/gen-image
  cp /bin/busybox /srv/gen-image
  for version in 1 2; do
    printf 'FROM scratch\nCOPY busybox /\nENV V=%s\nSTOPSIGNAL 9\nCMD ["/busybox", "sleep", "9999"]\n' $version |
      docker build -t gen:$version -f - /srv/gen-image || exit
  done
fi
for i in $(seq 10 3 33); do
  docker run -d --name "gen$i" -e A=1 -l a=1 gen:1
  docker create --name gen$((i + 1)) gen:1
done
