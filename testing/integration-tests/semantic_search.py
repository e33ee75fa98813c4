"""Searches the sentences of docs/ by meaning, with a real model on loopback, and measures the recall.

    pip install huggingface_hub numpy onnxruntime 'tokenizers>=1'
    python testing/integration-tests/semantic_search.py [CHRONIK]   starts a node, shows some queries and measures recall@10
    python testing/integration-tests/semantic_search.py --serve PORT   only serves the model at /v1/embeddings

The model is the ONNX form of sentence-transformers/all-MiniLM-L6-v2, from huggingface.co.
"""

import argparse
import contextlib
import json
import re
import socket
import subprocess
import sys
import tempfile
import threading
import time
import urllib.request
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import numpy as np
import onnxruntime
from huggingface_hub import hf_hub_download
from tokenizers import Padding, Tokenizer, Truncation

ROOT = Path(__file__).resolve().parents[2]
MODEL = "sentence-transformers/all-MiniLM-L6-v2"
ONNX_REPOSITORY = "Xenova/all-MiniLM-L6-v2"
QUESTIONS = [
    "what happens when storage runs out",
    "stop strangers from reading my data",
    "a job keeps failing and should be put aside",
    "keep old messages somewhere cheap",
]
K = 10


class Model:
    def __init__(self):
        tokenizer = Tokenizer.from_file(hf_hub_download(ONNX_REPOSITORY, "tokenizer.json"))
        tokenizer.truncation = Truncation(max_length=256)
        tokenizer.padding = Padding()
        self.tokenizer = tokenizer.compile()
        options = onnxruntime.SessionOptions()
        options.intra_op_num_threads = 1
        self.session = onnxruntime.InferenceSession(hf_hub_download(ONNX_REPOSITORY, "onnx/model.onnx"), options)

    def embed(self, texts):
        """The mean of each text's token vectors, scaled to length 1."""
        encoded = self.tokenizer.encode_batch(texts)
        ids = np.array([each.ids for each in encoded], dtype=np.int64)
        mask = np.array([each.attention_mask for each in encoded], dtype=np.int64)
        inputs = {"input_ids": ids, "attention_mask": mask, "token_type_ids": np.zeros_like(ids)}
        sums = (self.session.run(None, inputs)[0] * mask[..., None]).sum(axis=1)
        return (sums / np.linalg.norm(sums, axis=1, keepdims=True)).astype(np.float32)


def endpoint(embed, port):
    class Handler(BaseHTTPRequestHandler):
        def do_POST(self):
            texts = json.loads(self.rfile.read(int(self.headers["Content-Length"])))["input"]
            vectors = embed([texts] if isinstance(texts, str) else texts)
            data = [{"object": "embedding", "index": i, "embedding": v.tolist()} for i, v in enumerate(vectors)]
            body = json.dumps({"object": "list", "model": MODEL, "data": data}).encode()
            self.send_response(200)
            self.send_header("Content-Type", "application/json")
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        def log_message(self, *_):
            pass

    return ThreadingHTTPServer(("127.0.0.1", port), Handler)


def sentences():
    text = " ".join(page.read_text() for page in sorted((ROOT / "docs").glob("*.md")))
    found = (" ".join(each.split()) for each in re.split(r"(?<=\.)\s+", text))
    return list(dict.fromkeys(each for each in found if 40 < len(each) < 300 and not re.search(r"[|#`\[]", each)))


def free_addresses(count):
    with contextlib.ExitStack() as stack:
        sockets = [stack.enter_context(socket.create_server(("127.0.0.1", 0))) for _ in range(count)]
        return [f"127.0.0.1:{each.getsockname()[1]}" for each in sockets]


def search(http, body):
    headers = {"Content-Type": "application/json"}
    request = urllib.request.Request(f"http://{http}/docs/_search", json.dumps(body).encode(), headers)
    with urllib.request.urlopen(request) as response:
        return json.load(response)["hits"]


def nearest(http, text):
    return search(http, {"knn": {"query_text": text, "k": K}})["hits"]


def await_documents(http, count):
    deadline = time.monotonic() + 600
    while time.monotonic() < deadline:
        with contextlib.suppress(OSError):
            if search(http, {"size": 0, "track_total_hits": True})["total"]["value"] == count:
                return
        time.sleep(1)
    sys.exit("The index did not catch up.")


def measure(chronik, kafka, http, vectors):
    texts = sentences()
    indexed, held_out = texts[100:], texts[:100]
    settings = ["-c", "chronik.search.enable=true", "-c", "chronik.search.vector.embed.fields=text"]
    subprocess.run([chronik, "topic", "create", "docs", "-b", kafka, "--timeout", "120", *settings], check=True)
    lines = "".join(json.dumps({"text": text}) + "\n" for text in indexed)
    subprocess.run([chronik, "produce", "docs", "-b", kafka], input=lines.encode(), capture_output=True, check=True)
    start = time.monotonic()
    await_documents(http, len(indexed))
    print(f"Indexed {len(indexed)} sentences in {time.monotonic() - start:.0f} s.")
    for question in QUESTIONS:
        print(f"\n{question}")
        for hit in nearest(http, question)[:3]:
            print(f"  {hit['_score']:.3f} {hit['_source']['text']}")
    matrix = np.array([vectors[text] for text in indexed])
    recalled = 0
    for query in held_out:
        found = {hit["_source"]["text"] for hit in nearest(http, query)}
        recalled += len(found & {indexed[i] for i in np.argsort(-matrix @ vectors[query])[:K]})
    return recalled / (K * len(held_out))


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("chronik", nargs="?", default=str(ROOT / "chronik"))
    parser.add_argument("--serve", type=int, metavar="PORT")
    arguments = parser.parse_args()
    model = Model()
    if arguments.serve:
        endpoint(model.embed, arguments.serve).serve_forever()

    vectors = {}

    def embed_and_remember(texts):
        embedded = model.embed(texts)
        vectors.update(zip(texts, embedded, strict=True))
        return embedded

    server = endpoint(embed_and_remember, 0)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    kafka, internal, http = free_addresses(3)
    with tempfile.TemporaryDirectory() as directory:
        command = [arguments.chronik, "start", "-d", directory, "--listen", kafka, "--internal", internal]
        command += ["--http", http, "-s", f"chronik.search.embedding.model={MODEL}"]
        command += ["-s", f"chronik.search.embedding.url=http://127.0.0.1:{server.server_port}/v1/embeddings"]
        with subprocess.Popen(command) as node:
            try:
                await_port(kafka, node)
                recall = measure(arguments.chronik, kafka, http, vectors)
            finally:
                node.terminate()
    print(f"\nRecall@{K} against exact search: {recall:.3f}")
    sys.exit(0 if recall >= 0.95 else 1)


def await_port(address, node):
    host, port = address.split(":")
    while node.poll() is None:
        with contextlib.suppress(OSError), socket.create_connection((host, int(port))):
            return
        time.sleep(0.2)
    sys.exit("The node did not start.")


if __name__ == "__main__":
    main()
