# Makes a host one whose package manager is dnf, with repositories of small packages.
# shellcheck shell=sh
if [ ! -e /srv/rpm/done ]; then
  apt-get install -qq --no-install-recommends dnf createrepo-c rpm >/dev/null 2>&1 || exit
  mkdir -p /srv/rpm /etc/yum.repos.d
  cd /srv/rpm || exit
  for version in 1.0 2.0 3.0; do
    {
      printf 'Name: rpm\nVersion: %s\nRelease: 1\nBuildArch: noarch\nSummary: gen\nLicense: none\n%%description\n%%files\n' $version
      for i in $(seq 10 34); do
        printf '%%package -n %s\nSummary: gen\n%b%%description -n %s\n%%files -n %s\n' \
          "gen$i" "Recommends: genlib$i\nProvides: genvirtual$i\n" "gen$i" "gen$i" "genlib$i" '' "genlib$i" "genlib$i"
      done
    } >gen.spec
    rpmbuild --quiet -bb --define "_rpmdir /srv/rpm/$version" gen.spec && createrepo_c -q $version || exit
    printf '[v%s]\nname=gen\nbaseurl=file:///srv/rpm/%s\ngpgcheck=0\nenabled=%s\n' ${version%.0} $version $((${version%.0} < 3))
  done >/etc/yum.repos.d/gen.repo
  touch 'done'
fi
cd /srv/rpm/1.0/noarch || exit
rpm -qa | xargs -r rpm -e 2>/dev/null
rm -rf /var/lib/dnf/history*
rpm -i rpm-* gen?[02468]-* 2>/dev/null
mv /etc/debian_version /srv/debian_version
