"""peers.py CASE ID - n1 dials n2, and both print what TCP does to them."""
import socket
import sys
import time

CASE, PEER, START = sys.argv[1], ("192.0.2.2", 7000), time.monotonic()


def wait_until(seconds):
    time.sleep(max(0, START + seconds - time.monotonic()))


def attempt(function, *arguments):
    try:
        return function(*arguments)
    except OSError as error:
        return error.strerror or "no answer"


def listen():
    listener = socket.socket()
    listener.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, CASE != "no-reuse")
    print("bind:", attempt(listener.bind, ("", 7000)), flush=True)
    listener.listen()
    connection = listener.accept()[0]
    print("accepted", flush=True)
    if CASE == "backoff":
        connection.recv(1)
        print("late" if time.monotonic() - START > 36 else "soon", flush=True)
    if CASE == "transfer":
        print("received", len(connection.recv(1 << 20, socket.MSG_WAITALL)), flush=True)
    wait_until(1000)


def dial():
    wait_until(0.5)
    connection = socket.create_connection(PEER)
    if CASE == "full":
        connection.setblocking(False)
        print("sent", connection.send(bytes(1 << 20)), attempt(connection.send, b"x"), flush=True)
    if CASE == "transfer":
        connection.sendall(bytes(1 << 20))
    if CASE == "backoff":
        wait_until(2)
        connection.send(b"x")
    if CASE in ("keep-alive", "pause"):
        connection.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
        for option in (socket.TCP_KEEPIDLE, socket.TCP_KEEPINTVL, socket.TCP_KEEPCNT) if CASE == "pause" else ():
            connection.setsockopt(socket.IPPROTO_TCP, option, 1)
        wait_until(2)
        print("dial:", attempt(lambda: bool(socket.create_connection(PEER, 1))), flush=True)
        connection.settimeout(15)
        print("read:", attempt(connection.recv, 1), flush=True)
    wait_until(1000)


(dial if sys.argv[2] == "1" else listen)()
