/* crc32c.h - CRC-32C (Castagnoli), the checksum of storage.h. It uses the CPU instruction if the
 * compiler flags enable it (x86: -msse4.2; ARM: +crc), and lookup tables otherwise. */
#ifndef RAFT_CRC32C_H
#define RAFT_CRC32C_H

#include <stddef.h>
#include <stdint.h>
#include <string.h>

#ifdef __ARM_FEATURE_CRC32
#include <arm_acle.h>
#endif

/* The CRC is linear: the CRC of a byte is the XOR of the CRCs of its bits. Each macro doubles a table
 * by one more bit, whose CRC is its second argument. */
#define CRC32C_2(x, a) (x), (x) ^ (a)
#define CRC32C_4(x, bit, ...) CRC32C_2(x, __VA_ARGS__), CRC32C_2((x) ^ (bit), __VA_ARGS__)
#define CRC32C_8(x, bit, ...) CRC32C_4(x, __VA_ARGS__), CRC32C_4((x) ^ (bit), __VA_ARGS__)
#define CRC32C_16(x, bit, ...) CRC32C_8(x, __VA_ARGS__), CRC32C_8((x) ^ (bit), __VA_ARGS__)
#define CRC32C_32(x, bit, ...) CRC32C_16(x, __VA_ARGS__), CRC32C_16((x) ^ (bit), __VA_ARGS__)
#define CRC32C_64(x, bit, ...) CRC32C_32(x, __VA_ARGS__), CRC32C_32((x) ^ (bit), __VA_ARGS__)
#define CRC32C_128(x, bit, ...) CRC32C_64(x, __VA_ARGS__), CRC32C_64((x) ^ (bit), __VA_ARGS__)
#define CRC32C_256(x, bit, ...) CRC32C_128(x, __VA_ARGS__), CRC32C_128((x) ^ (bit), __VA_ARGS__)

/* Extends the checksum `sum` with these bytes. Pass 0 to start a new checksum. */
static inline uint32_t raft_crc32c(uint32_t sum, const void *bytes, size_t size) {
    const uint8_t *at = (const uint8_t *)bytes;
    sum = ~sum;
#if defined(__SSE4_2__) && defined(__x86_64__) ||                                                  \
    defined(__ARM_FEATURE_CRC32) && __BYTE_ORDER__ == __ORDER_LITTLE_ENDIAN__
    for (; size >= 8; size -= 8, at += 8) {
        uint64_t word;
        memcpy(&word, at, sizeof word);
#ifdef __SSE4_2__
        sum = (uint32_t)__builtin_ia32_crc32di(sum, word);
#else
        sum = __crc32cd(sum, word);
#endif
    }
#endif
    /* Table n holds the CRC of a byte that n zeros follow, so that one step takes 8 bytes. */
    static const uint32_t table[8][256] = {
        {CRC32C_256(0u, 0x82f63b78, 0x417b1dbc, 0x20bd8ede, 0x105ec76f, 0x8ad958cf, 0xc79a971f,
                    0xe13b70f7, 0xf26b8303)},
        {CRC32C_256(0u, 0xfbc3faf9, 0xff17c604, 0x7f8be302, 0x3fc5f181, 0x9d14c3b8, 0x4e8a61dc,
                    0x274530ee, 0x13a29877)},
        {CRC32C_256(0u, 0x8b277743, 0xc76580d9, 0xe144fb14, 0x70a27d8a, 0x38513ec5, 0x9edea41a,
                    0x4f6f520d, 0xa541927e)},
        {CRC32C_256(0u, 0x52a0c93f, 0xaba65fe7, 0xd725148b, 0xe964b13d, 0xf64463e6, 0x7b2231f3,
                    0xbf672381, 0xdd45aab8)},
        {CRC32C_256(0u, 0x6ea2d55c, 0x37516aae, 0x1ba8b557, 0x8f2261d3, 0xc5670b91, 0xe045beb0,
                    0x7022df58, 0x38116fac)},
        {CRC32C_256(0u, 0x1c08b7d6, 0x0e045beb, 0x85f4168d, 0xc00c303e, 0x6006181f, 0xb2f53777,
                    0xdb8ca0c3, 0xef306b19)},
        {CRC32C_256(0u, 0xf56e0ef4, 0x7ab7077a, 0x3d5b83bd, 0x9c5bfaa6, 0x4e2dfd53, 0xa5e0c5d1,
                    0xd0065990, 0x68032cc8)},
        {CRC32C_256(0u, 0x34019664, 0x1a00cb32, 0x0d006599, 0x847609b4, 0x423b04da, 0x211d826d,
                    0x9278fa4e, 0x493c7d27)}};
    for (; size >= 8; size -= 8, at += 8) {
        sum ^= at[0] | (uint32_t)at[1] << 8 | (uint32_t)at[2] << 16 | (uint32_t)at[3] << 24;
        sum = table[7][sum & 0xff] ^ table[6][sum >> 8 & 0xff] ^ table[5][sum >> 16 & 0xff] ^
              table[4][sum >> 24] ^ table[3][at[4]] ^ table[2][at[5]] ^ table[1][at[6]] ^
              table[0][at[7]];
    }
    for (; size > 0; size--) sum = sum >> 8 ^ table[0][(sum ^ *at++) & 0xff];
    return ~sum;
}

#endif
