# A leader commits entries of earlier terms by counting replicas (figure 8).
s/ && termAt(index) == term) {/) {/
