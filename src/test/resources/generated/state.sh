# Prints what generated tasks change on a host, one fact a line. Both tools mark cron jobs with their names.
# shellcheck shell=sh
python3 - <<'E'
import bz2, glob, grp, gzip, io, lzma, os, pwd, re, stat, tarfile, zipfile

def name(path):  # without the time of a backup
    path = re.sub(r"(?<=random-)\w+", "", path)
    return re.sub(r"\.\d+\.[\d-]+@[\d:]+~$|\.\d+T\d+Z\.\w+~$", "~", path)

def owner(of, number):
    try:
        return of(number)[0]
    except KeyError:
        return number

def members(path, content):  # of an archive, whose bytes depend on the program that packs
    if content.startswith(b"PK"):
        return sorted((each, zipfile.ZipFile(path).read(each)) for each in zipfile.ZipFile(path).namelist())
    for start, format in (b"\x1f\x8b", gzip), (b"BZh", bz2), (b"\xfd7zXZ", lzma):
        if content.startswith(start):
            content = format.decompress(content)
            return format.__name__, members(path, content) or content
    if content[257:262] == b"ustar":
        with tarfile.open(fileobj=io.BytesIO(content)) as tar:
            return sorted((each.name, each.mode, each.linkname, tar.extractfile(each).read() if each.isfile() else b"") for each in tar)

paths = ["/srv/gen", *glob.glob("/home/gu*"), *glob.glob("/etc/cron.d/gen*")]
for path in [p for top in paths for p in [top, *glob.glob(top + "/**", recursive=True, include_hidden=True)] if "/.git" not in p]:
    found = os.lstat(path)
    link = os.readlink(path) if os.path.islink(path) else ""
    print(name(path), stat.filemode(found.st_mode), owner(pwd.getpwuid, found.st_uid), owner(grp.getgrgid, found.st_gid), link)
    if stat.S_ISREG(found.st_mode) and path != "/srv/gen/results":
        content = open(path, "rb").read().replace(b"#Ansible: ", b"#plumb: ")
        print(name(path), "contains", members(path, content) or re.sub(rb"(\$(?:apr1|5|6)\$)\S+", rb"\1RANDOM", content))
E
cat /srv/gen/results 2>/dev/null
getfacl --absolute-names --recursive --skip-base /srv/gen 2>/dev/null | paste -sd ' ' | sed 's/  # file: /\nacl /g'
getcap -r /srv/gen 2>/dev/null
# Ansible writes paths as they are spelled.
getent passwd | sed -n 's/^gu/passwd &/; s://*:/:g; s:/\:::g; s:/$::; /^passwd/p'
getent group | sed 's/^/group /'
grep ^gu /etc/shadow | sed 's/^/shadow /'
for user in root daemon; do
  crontab -l -u $user 2>/dev/null | sed "s/^/crontab $user /; s/#Ansible: /#plumb: /"
done
iptables -S GEN | cat -n
systemctl show --property=Id,ActiveState,UnitFileState 'gen*.service' 'gen*.timer' | paste -sd ' ' | sed 's/  /\n/g' | sort
dpkg-query -Wf '${Package} ${Version} ${db:Status-Abbrev}\n'
awk '/^Package:/ {name = $2} /^Auto-Installed: 1/ {print "automatic", name}' /var/lib/apt/extended_states
for checkout in /srv/gen/*/.git /srv/gen/*/*/.git; do
  checkout=${checkout%/.git}
  [ ! -e "$checkout" ] || git -C "$checkout" show --pretty="$checkout %H %D" -s
done
grep -s . /etc/apt/sources.list.d/* /etc/timezone /etc/fstab /var/lib/dpkg/alternatives/gen*
ls -l /etc/alternatives /etc/localtime | grep -E 'gen|localtime' | sed 's/.* \(.* ->\)/\1/; s:\.\./:/:'
grep ' /srv/gen' /proc/mounts
perl -00 -ne 's/\n/ /g, print "$_\n" if /^Name: gen/' /var/cache/debconf/config.dat /var/cache/debconf/passwords.dat
ls /srv/venv/lib/python3*/site-packages | sed -n 's/^genpip/pip &/p'
rpm -qa 2>/dev/null | sed 's/^/rpm /'
docker ps -aqf name=^gen 2>/dev/null | xargs -r docker inspect -f '{{.Name}} {{.State.Running}}
  {{- with .Config}} {{.Image}} {{.Cmd}} a={{index .Labels "a"}} b={{index .Labels "b"}} {{.User}} {{.WorkingDir}}{{end}}
  {{- with .HostConfig}} {{or .RestartPolicy.Name "no"}} {{.Binds}} {{.ReadonlyRootfs}} {{.CapAdd}} {{.NetworkMode}} {{range .PortBindings}}{{range .}}{{.HostPort}}{{end}}{{end}}{{end}}
  {{- range .Config.Env}}{{println}}{{$.Name}} {{.}}{{end}}'
