/* test_marks.c - the rules of raft/, as the simulator sees them. */
#include <criterion/criterion.h>
#include <string.h>

#include "node/catalog/nodes.h"
#include "raftsim/node.h"

Test(marks, rules_have_a_name_a_section_and_a_meaning) {
    size_t count = 0;
    for (const struct node_mark *m = node_raft.marks(); m->name[0] != '\0'; m++, count++) {
        cr_assert_eq(strspn(m->name, "abcdefghijklmnopqrstuvwxyz-"), strlen(m->name));
        cr_assert(m->section[0] != '\0');
        cr_assert_eq(m->meaning[strlen(m->meaning) - 1], '.');
        cr_assert_eq(m->count, 0);
        cr_assert_not(m->is_broken);
    }
    cr_assert_geq(count, 50);
    cr_assert_null(node_naive.marks);
}
