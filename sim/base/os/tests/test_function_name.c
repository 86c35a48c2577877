/* test_function_name.c - symbols of gcc, clang and rustc become the names that a reader expects. */
#include "base/os/function_name.h"

#include <criterion/criterion.h>
#include <string.h>

static const struct {
    const char *symbol, *name;
} examples[] = {
    {"append_entries", "append_entries"},
    {"_Z4syncPKc", "sync"},
    {"_ZL6helperi", "helper"},
    {"_ZN6nuraft11raft_server12commit_in_bgEv", "nuraft::raft_server::commit_in_bg"},
    {"_ZNK5store3Log4nameB5cxx11Ev", "store::Log::name"},
    {"_ZNH4raft3Log6appendERS0_i", "raft::Log::append"}, /* C++23 has an explicit `this`. */
    {"_ZN5store3LogC2Ev", "store::Log::Log"},
    {"_ZN5store3LogIiED1Ev", "store::Log::~Log"},
    {"_ZN5store3LogclEv", "store::Log::operator()"},
    {"_ZThn16_N5store3Log5flushEv", "store::Log::flush"},
    {"_ZN12_GLOBAL__N_110slow_valueEv", "slow_value"},
    {"_ZZN4Raft5startEvENKUlvE_clEv", "Raft::start"},
    {"_ZN5store3LogISt6vectorIiSaIiEEE6appendERKS3_", "store::Log::append"},
    {"_ZN5QueueIN4Raft5EntryELm8EE3popEv", "Queue::pop"},
    {"_ZN4raft7ReplicaILNS_4RoleE0EE12truncate_logEm", "raft::Replica::truncate_log"},
    {"_ZN4raft5applyIiEESt6vectorIT_SaIS2_EEv", "raft::apply"},
    {"_ZN4raft5ArenaIZNS_4initEvEUlvE_E5allocEm", "raft::Arena::alloc"},
    {"_ZN4raft3LogltERKS0_", "raft::Log::operator<"},
    {"_Znwm", "operator new"},
    {"_ZNK4raft7handlerMUlvE_clEv", "raft::handler::operator()"},
    {"_ZN4raft3Log9operatorsEv", "raft::Log::operators"},
    {"_ZN4raft3LogISt6vectorIiSa", "raft::Log"},
    {"_ZNSt6thread4joinEv", "std::thread::join"},
    {"_ZSt9terminatev", "std::terminate"},
    {"_ZN4node3log6append17h0123456789abcdefE", "node::log::append"},
    {"_ZN4node3run28_$u7b$$u7b$closure$u7d$$u7d$17h0123456789abcdefE", "node::run"},
    {"_ZN51_$LT$node..Own$u20$as$u20$core..ops..drop..Drop$GT$4drop17h0123456789abcdefE",
     "node::Own::drop"},
    {"_RNvNtCs1a2b3c_3std6thread5sleep", "std::thread::sleep"},
    {"_RNCNvCs9_4node3run0B3_", "node::run"},
    {"_RNvXs_NtCs9_4node3logNtB4_3LogNtNtNtCs7_4core3ops4drop4Drop4dropB6_",
     "node::log::Log::drop"},
    {"_RNvMsc_Cs8nUgGD5k2ut_8smallvecINtB5_8SmallVecATmmEj2_E6insertCsairCCGeQF1y_12rustc_expand",
     "smallvec::SmallVec::insert"},
    {"_RNvXsP_NtNtCsgEmfK2I1SDS_4core3fmt3numsNtB7_5Debug3fmt", "core::fmt::num::fmt"},
    {"_RNvXs1g_NtCsgEmfK2I1SDS_4core3fmtRINtNtNtCshg5UprtI8ZK_4jiff4util8rangeint4ri16Knn270f_"
     "Kn270f_ENtB6_5Debug3fmtBD_",
     "core::fmt::ri16::fmt"},
    {"_RNvYINtC4node3LogKpENtC4node5Store5flush", "node::Log::flush"},
    {"_RNvYjNtC4node5Store5flush", "node::Store::flush"},
    {"_RNvMC4nodeINtB2_4HookFG_UKCRL0_hEuE3run", "node::Hook::run"},
    {"_RNvMC4nodeINtB2_4HookFK6systemEuE3run", "node::Hook::run"},
    {"_RNvMC4nodeINtB2_4HookDNtB2_4Walkp4ItemjEL_E3run", "node::Hook::run"},
    {"_RNSNvC4node3run6vtable", "node::run"},
    {"_RNvCsfL1_7___rustc17rust_begin_unwind", "__rustc::rust_begin_unwind"},
    {"_RNvCs6VyFGAUYLYU_4nodeu9gre_6ka8i", "node::größe"},
    {"_RNvCs6VyFGAUYLYU_4nodeu19log_gre__vya3u7641y", "node::log_größe_𐐨"},
    {"_RNvNtCs6VyFGAUYLYU_4nodeu8_80alqgoru7yfrx14l", "node::журнал::追加"},
    /* Invalid Punycode stays: a wrong digit, a cut number, an overflow, and a control character. */
    {"_RNvC4nodeu6gre_6K", "node::gre_6K"},
    {"_RNvC4nodeu5gre_6", "node::gre_6"},
    {"_RNvC4nodeu14a_99999999999a", "node::a_99999999999a"},
    {"_RNvC4nodeu1a", "node::a"},
};

Test(function_name, symbols_become_qualified_names) {
    for (size_t i = 0; i < sizeof examples / sizeof examples[0]; i++) {
        char name[100];
        function_name_demangle(examples[i].symbol, name, sizeof name);
        cr_expect_str_eq(name, examples[i].name, "%s: %s", examples[i].symbol, name);
    }
}

/* Method: each prefix has an allocation of its exact size, beyond which a sanitizer sees any read. */
Test(function_name, a_symbol_may_be_cut_anywhere) {
    for (size_t i = 0; i < sizeof examples / sizeof examples[0]; i++) {
        for (size_t length = 1; length < strlen(examples[i].symbol); length++) {
            char name[100], *prefix = strndup(examples[i].symbol, length);
            function_name_demangle(prefix, name, sizeof name);
            cr_expect_neq(name[0], 0, "%s has no name", prefix);
            free(prefix);
        }
    }
}

Test(function_name, a_cycle_of_references_ends) {
    char name[9];
    function_name_demangle("_RNvB_3run", name, sizeof name);
    cr_expect_str_eq(name, "run::run");
}
