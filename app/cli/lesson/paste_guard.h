#pragma once

// Stands between a terminal and the line editor, which would need minutes to echo a huge paste, and would run its
// lines. It reads a burst of input ahead, and discards one that is too long. Single keys stay in the terminal's queue,
// where another program can get them.

#include <chrono>
#include <cstddef>
#include <optional>
#include <string>
#include <utility>

namespace halab::app {

class PasteGuard {
public:
    static constexpr std::size_t pasteBytesMax = 16UL * 1024;

    explicit PasteGuard(int descriptor)
        : m_descriptor(descriptor)
    {
    }

    /// Returns the next byte of a paste, or std::nullopt if the caller should read a key itself. A refused paste yields
    /// only the sequence that ends a bracketed paste, for which the editor may be waiting.
    std::optional<char> takeByte();
    bool hasBytes() const { return m_position < m_bytes.size(); }

    /// Returns true once for each refused paste, after its bytes were taken.
    bool takeRefusal() { return !hasBytes() && std::exchange(m_hasRefused, false); }

    /// Returns true until the rest of a refused paste has arrived.
    bool isDiscarding() const { return m_isDiscarding; }
    /// Discards a limited amount of it, so that endless input cannot starve the lab.
    void discardSome();

private:
    /// Reads until there are more than `bytesMax` bytes, or nothing arrives during `pause`.
    std::string readBurst(std::size_t bytesMax, std::chrono::milliseconds pause) const;

    int m_descriptor;
    std::string m_bytes;
    std::size_t m_position = 0;
    bool m_hasRefused = false, m_isDiscarding = false;
};

} // namespace halab::app
