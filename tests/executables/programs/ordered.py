"""ordered.py ID PROTOCOL - n1 sends rising numbers to n2, which aborts if one is not higher than the last."""
import os
import socket
import sys
import time

connection = socket.socket(type=socket.SOCK_DGRAM if sys.argv[2] == "udp" else socket.SOCK_STREAM)
try:
    if sys.argv[1] == "1":
        time.sleep(0.3)
        connection.connect(("192.0.2.2", 7000))
        for number in range(400):
            connection.send(b"%8d" % number)
            time.sleep(0.002)
    elif sys.argv[1] == "2":
        connection.bind(("", 7000))
        if sys.argv[2] == "tcp":
            connection.listen()
            connection = connection.accept()[0]
        last = -1
        while len(text := connection.recv(8, socket.MSG_WAITALL)) == 8:
            if int(text) <= last:
                os.abort()
            last = int(text)
except OSError:
    pass
time.sleep(10**6)
