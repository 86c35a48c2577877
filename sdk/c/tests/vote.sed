/^            n->vote = saved.vote;$/d
