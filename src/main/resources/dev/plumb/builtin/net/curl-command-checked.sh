# title: one request
# $1 the accepted statuses; the rest is curl's. The output goes to a file first, since the status
# comes last.

# include remote/cleanup.sh
fine=$1; shift
temporary || exit 1
response=$_tmp/response
"$@" >"$response"; status=$?
cat "$response"
if [ "$status" != 0 ]; then
  case " $fine " in *' -1 '*) exit 0 ;; esac
  exit "$status"
fi
last=$(tail -n 1 "$response"); code=${last%% *}; size=${last#* }; size=${size%% *}
case " $fine " in *" $code "*) exit 0 ;; esac
echo "The response has status $code; accepted: $fine." >&2
tail -c "+$((size + 1))" "$response" | sed '$d' | head -c 2000 >&2
exit 22
