# The goroutine that sends entries reads the term in a critical section of its own, without testing the role again.
s/^\t\tvar reply Packet$/\t\tif request := m.(message); request.kind != vote {\n\t\t\trf.step(func(n *node) { request.term = n.term })\n\t\t\tpacket.Term, packet.Data = int(request.term), request.encode()\n\t\t}\n&/
