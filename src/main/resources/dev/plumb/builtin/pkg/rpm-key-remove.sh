# title: remove key

# include rpm-key-id.sh
for id in $found; do
  if [ ${#id} = 8 ]; then rpm --erase --allmatches "gpg-pubkey-$id"; else rpmkeys --delete "$id"; fi || exit
done
