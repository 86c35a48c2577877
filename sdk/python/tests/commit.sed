s/if index > self.commit and self.term_at(index) == self.term:/if index > self.commit:/
