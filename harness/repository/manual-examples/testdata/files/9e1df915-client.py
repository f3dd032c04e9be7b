import http.client
import json
import sys

def invoke(call):
    node = http.client.HTTPConnection(sys.argv[1])
    node.request("POST", "/", json.dumps(call))
    reply = node.getresponse()
    body = reply.read().decode()
    if reply.status == 200:
        return {"type": "ok", "value": json.loads(body)}
    # The node answers with 503 only if it did nothing.
    return {"type": "fail" if reply.status == 503 else "info", "error": body}

for line in sys.stdin:
    try:
        reply = invoke(json.loads(line))
    except (OSError, http.client.HTTPException) as error:  # The connection broke.
        reply = {"type": "info", "error": str(error)}
    print(json.dumps(reply), flush=True)
