# A leader commits entries of earlier terms by counting replicas (figure 8).
s/ && self.term_at(index) == self.term {/ {/
