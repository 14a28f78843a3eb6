#include "cli/text_stream_decoder.h"

#include "base/text_file.h"

namespace halab::app {

namespace {

constexpr std::string_view littleEndianMark = "\xff\xfe", bigEndianMark = "\xfe\xff";

} // namespace

std::string TextStreamDecoder::decodeLines(std::string_view bytes)
{
    m_pending += bytes;
    if (m_utf16Mark.empty() && (m_pending.starts_with(littleEndianMark) || m_pending.starts_with(bigEndianMark))) {
        m_utf16Mark = m_pending.substr(0, 2);
        m_pending.erase(0, 2);
    }
    const auto unit = unitBytes();
    const auto scanned = m_pending.size() > bytes.size() ? m_pending.size() - bytes.size() : 0;
    for (auto end = m_pending.size() - m_pending.size() % unit; end > scanned; end -= unit)
        if (hasUnitAt(end - unit, '\n') || hasUnitAt(end - unit, '\r'))
            return take(end);
    return {};
}

bool TextStreamDecoder::hasUnitAt(std::size_t offset, char ascii) const
{
    if (m_utf16Mark == bigEndianMark)
        return m_pending[offset] == 0 && m_pending[offset + 1] == ascii;
    return m_pending[offset] == ascii && (m_utf16Mark.empty() || m_pending[offset + 1] == 0);
}

std::string TextStreamDecoder::take(std::size_t byteCount)
{
    if (byteCount == 0)
        return {};
    auto text = decodeTextFile(m_utf16Mark + m_pending.substr(0, byteCount));
    if (m_endedWithCr && hasUnitAt(0, '\n'))
        text.erase(0, 1);
    m_endedWithCr = hasUnitAt(byteCount - unitBytes(), '\r');
    m_pending.erase(0, byteCount);
    return text;
}

} // namespace halab::app
