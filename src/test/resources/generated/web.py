"""A web server for generated tasks: its answers depend on the path and repeat the request."""
import gzip
import http.server
import json


class Handler(http.server.BaseHTTPRequestHandler):
    def answer(self):
        body = self.rfile.read(int(self.headers.get("Content-Length") or 0)).decode()
        path = self.path.split("?")[0]
        status = {"/404": 404, "/moved": 302, "/elsewhere": 302}.get(path, 200)
        text = "a"
        if path == "/json":
            text = json.dumps({"a": [self.command, self.headers.get("Content-Type"), self.headers.get("X-Test"), body]})
        content = gzip.compress(text.encode(), mtime=0) if path == "/gzip" else text.encode()
        self.send_response(status)
        if path == "/gzip":
            self.send_header("Content-Encoding", "gzip")
        if status == 302:
            self.send_header("Location", "/a" if path == "/moved" else "/json")
        if path == "/dated":
            self.send_header("Last-Modified", "Sat, 01 Jan 2022 00:00:00 GMT")
        self.send_header("Content-Type", "application/json" if path == "/json" else "text/plain")
        self.send_header("Content-Length", str(len(content)))
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(content)

    do_GET = do_HEAD = do_POST = do_PUT = do_DELETE = answer


http.server.ThreadingHTTPServer(("127.0.0.1", 8099), Handler).serve_forever()
