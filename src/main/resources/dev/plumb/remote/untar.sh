# untar OPTIONS: unpacks what TarWriter sends on standard input into the working directory, which must be private.
# A minimal Red Hat has no tar. It has GNU's dd, which reads no more from a pipe than it is asked to.

untar() {
  if command -v tar >/dev/null; then tar "$1" -; else (untar_with_dd); fi
}
# read_bytes COUNT FILE: fails if the stream ends first.
read_bytes() {
  dd bs=65536 "count=$1" iflag=fullblock,count_bytes status=none >"./$2" && [ "$(stat -c %s -- "./$2")" = "$1" ] && return
  echo 'plumb: the connection was lost before all files had arrived' >&2
  exit 1
}
# read_field OFFSET LENGTH: sets "$field". The dot protects final line breaks.
read_field() {
  field=$(dd if=.header bs=1 "skip=$1" "count=$2" status=none | tr -d '\0' && echo .) && field=${field%.}
}
# Each record is "LENGTH KEY=VALUE\n".
read_records() {
  offset=0
  while [ $offset -lt "$1" ]; do
    read_field $offset 20
    length=${field%% *}
    read_field $offset $((length - 1))
    offset=$((offset + length)) field=${field#* }
    case $field in
      path=*) long_name=${field#*=} ;;
      linkpath=*) long_target=${field#*=} ;;
      size=*) long_size=${field#*=} ;;
    esac
  done
}
untar_with_dd() {
  long_name='' long_target='' long_size=''
  while read_bytes 512 .header && read_field 0 100 && [ "$field" ]; do
    name=${long_name:-$field}
    read_field 100 8 && mode=${field% }
    read_field 124 12 && size=${long_size:-$((${field% }))}
    read_field 157 100 && target=${long_target:-$field}
    read_field 156 1
    long_name='' long_target='' long_size=''
    case $field$name in x*) ;; */*) [ -d "./${name%/*}" ] || mkdir -p -- "./${name%/*}" || exit ;; esac
    case $field in
      x) read_bytes "$size" .header && read_records "$size" ;;
      0) read_bytes "$size" "$name" && chmod -- "$mode" "./$name" ;;
      2) ln -s -- "$target" "./$name" ;;
    esac || exit
    [ $((size % 512)) = 0 ] || read_bytes $((512 - size % 512)) .header
  done
  read_bytes 512 .header && rm .header
}
