//! The CRC-32 of IEEE 802.3 and zlib, which the standard library lacks. Probes read the whole log
//! again and again, so this is the hot loop of a campaign.

const POLYNOMIAL: u32 = 0xedb8_8320;

/// Continues a checksum; the first call passes 0.
pub fn update(crc: u32, bytes: &[u8]) -> u32 {
    #[cfg(target_arch = "x86_64")]
    if bytes.len() >= 32 && is_x86_feature_detected!("pclmulqdq") {
        // SAFETY: the processor has that feature.
        return !unsafe { by_multiplying(!crc, bytes) };
    }
    !by_table(!crc, bytes)
}

/// Returns the state after these bytes. The state is the complement of the checksum.
fn by_table(mut state: u32, mut bytes: &[u8]) -> u32 {
    while let Some((word, rest)) = bytes.split_first_chunk() {
        let mixed = state ^ u32::from_le_bytes(*word);
        let part = |byte: usize| TABLES[3 - byte][(mixed >> (8 * byte)) as usize & 255];
        (state, bytes) = (part(0) ^ part(1) ^ part(2) ^ part(3), rest);
    }
    while let [byte, rest @ ..] = bytes {
        (state, bytes) = (TABLES[0][usize::from(state as u8 ^ byte)] ^ (state >> 8), rest);
    }
    state
}

/// A CRC is a remainder of polynomials. So a block of 16 bytes can be dropped if the next one gets
/// its two halves added, each multiplied by the remainder of the power of x that it stands for.
#[cfg(target_arch = "x86_64")]
#[target_feature(enable = "pclmulqdq")]
fn by_multiplying(state: u32, bytes: &[u8]) -> u32 {
    use std::arch::x86_64::{__m128i, _mm_clmulepi64_si128, _mm_set_epi64x, _mm_xor_si128};
    use std::mem::transmute;
    let Some((first, mut bytes)) = bytes.split_first_chunk() else { return by_table(state, bytes) };
    let powers = _mm_set_epi64x(0x0_ccaa_009e, 0x1_7519_97d0); // x^96 and x^160
    // SAFETY: here and below, both types are any 16 bytes.
    let mut block =
        unsafe { transmute::<u128, __m128i>(u128::from_le_bytes(*first) ^ u128::from(state)) };
    while let Some((next, rest)) = bytes.split_first_chunk() {
        let low = _mm_clmulepi64_si128::<0x00>(block, powers);
        let high = _mm_clmulepi64_si128::<0x11>(block, powers);
        let next = unsafe { transmute::<[u8; 16], __m128i>(*next) };
        (block, bytes) = (_mm_xor_si128(_mm_xor_si128(next, low), high), rest);
    }
    by_table(by_table(0, &unsafe { transmute::<__m128i, [u8; 16]>(block) }), bytes)
}

/// Table n holds the state after a byte that n zeros follow.
static TABLES: [[u32; 256]; 4] = {
    let (mut tables, mut cell) = ([[0; 256]; 4], 0);
    while cell < 4 * 256 {
        let (zeros, byte) = (cell / 256, cell % 256);
        tables[zeros][byte] = shift(byte as u32, 8 * (zeros + 1));
        cell += 1;
    }
    tables
};

const fn shift(mut state: u32, mut bits: usize) -> u32 {
    while bits > 0 {
        (state, bits) = ((state >> 1) ^ ((state & 1) * POLYNOMIAL), bits - 1);
    }
    state
}

#[test]
fn equals_its_definition_for_each_size_and_alignment() {
    let bytes: Vec<u8> = (0..200_u32).map(|i| (i * i * 31 + i / 3) as u8).collect();
    assert_eq!(update(0, b"123456789"), 0xcbf4_3926);
    for start in 0..16 {
        for end in start..bytes.len() {
            let state = bytes[..end].iter().fold(!0, |state, &b| shift(state ^ u32::from(b), 8));
            assert_eq!(update(update(0, &bytes[..start]), &bytes[start..end]), !state);
        }
    }
}
