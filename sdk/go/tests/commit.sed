# A leader also counts replicas for entries of earlier terms (figure 8).
s/index > n\.commit && n\.termAt(index) == n\.term; index--/index > n.commit; index--/
