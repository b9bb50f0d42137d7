#!/bin/bash
# Prints everything that is compared between hosts, one item a line: state.sh [brief]
# Files are hashed only if they changed, without the host's name and address.
# "brief" leaves out programs, data, units and kernel parameters, and hashes all other files.
cd / || exit
twin='node[012]|192\.168\.[0-9]+\.1(08|09|10)'
skipped=(-path ./proc -o -path ./sys -o -path ./dev -o -path ./run -o -path ./tmp -o -name .ansible -o -name __pycache__)
if [[ ${1-} == brief ]]; then
    skipped+=(-o -regex '\./\(usr\|var\)/[^/]*' ! -path ./usr/local ! -path ./var/www)
    hashed=(-type f)
else
    hashed=(-path ./var -prune -o -type f -cnewer /var/tmp/begin)
fi
find . -xdev \( "${skipped[@]}" -o -path ./var/tmp -o -path ./var/log \
    -o -path ./var/cache -o -path ./var/lib/apt -o -path ./var/lib/dpkg -o -path ./var/lib/plumb -o -path ./var/lib/systemd \
    -o -path './var/lib/postgresql/*/*/*' -o -path './var/lib/mysql/*' \) -prune -o -printf 'file %P: %y %m %u:%g %l\n'
search() { # OPTION_OF_GREP
    LC_ALL=C find . -xdev \( "${skipped[@]}" -o -path ./etc/pam.d \) -prune -o "${hashed[@]}" -exec grep -ZE "$1" "$twin" {} +
}
{
    search -L | xargs -0r sha256sum
    search -l | while IFS= read -rd '' file; do
        sed -E "s/$twin/NODE/g" "$file" | sha256sum | sed "s|-$|$file|"
    done
} | sed -E 's/^(\S{12})\S* +\.\/(.*)/content \2: \1/'
# Ansible writes the time into these files and reduces their spaces.
for file in etc/pam.d/*[!~]; do
    sed -E '/^# Updated by Ansible/d; s/[[:space:]]+/ /g' "$file" | sha256sum | sed "s|^|pam $file: |"
done
dpkg-query -W -f 'package ${Package}: ${db:Status-Abbrev}${Version}\n'
getent passwd | sed 's/^/user /'
if command -v psql >/dev/null; then
    runuser -u postgres -- psql -At -c 'SELECT datname, pg_get_userbyid(datdba), encoding, datcollate, datacl FROM pg_database' \
        -c 'SELECT rolname, rolsuper, rolcreatedb, rolcreaterole, rolcanlogin, rolconnlimit FROM pg_roles' | sed 's/^/postgresql /'
fi
if command -v mysql >/dev/null; then
    mysql -NBe 'SELECT schema_name, default_character_set_name, default_collation_name FROM information_schema.schemata;
        SELECT user, host, plugin, authentication_string, ssl_type FROM mysql.user;
        SELECT * FROM information_schema.user_privileges; SELECT * FROM information_schema.schema_privileges' | sed 's/^/mysql /'
fi
getent group | sed 's/^/group /'
cut -d: -f1,2,4-8 /etc/shadow | sed 's/^/shadow /'
grep -rv '^# (' /var/spool/cron/crontabs | sed 's/^/crontab /'
(iptables-save; ip6tables-save) 2>/dev/null | sed -E '/^#/d; s/\[[0-9:]*\]//; s/^/filter /'
nft -s list ruleset inet 2>/dev/null | sed "s/^/nft /"
[[ ${1-} != brief ]] || exit 0

apt-mark showhold | sed 's/^/hold /'
systemctl list-unit-files --no-legend --plain | awk '{print "unit " $1 ": " $2}'
systemctl list-units --no-legend --plain --all --type=service,timer,socket | awk '{print "state " $1 ": " $3 " " ($4 == "running" ? $4 : "")}'
sysctl -a 2>/dev/null | grep -E '^(net.ipv[46].conf.(all|default)|kernel|vm|fs)\.' \
    | grep -vE '(random|pty|ns_last_pid|fs\.(dentry|inode|file-nr|quota|aio)|bootid|hostname)' | sed 's/^/sysctl /'
