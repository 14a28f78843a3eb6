#include "tsdb/wal/segment_reader.h"

#include "base/compression.h"
#include "base/hash.h"

#include <algorithm>
#include <cstdio>
#include <utility>

namespace halab::tsdb::wal {

namespace {

constexpr std::size_t pagesPerBlock = 32;
/// Snappy's best is a copy of 64 bytes in three.
constexpr std::size_t snappyRatioMax = 32;

std::uint32_t bigEndian(std::string_view bytes)
{
    std::uint32_t value = 0;
    for (const char c : bytes)
        value = value << 8 | static_cast<unsigned char>(c);
    return value;
}

} // namespace

SegmentReader::SegmentReader(const Disk& disk, std::string path, std::uint64_t from)
    : m_disk(disk), m_path(std::move(path)), m_blockAt(from / pageBytes * pageBytes), m_skip(from % pageBytes)
    , m_recordStart(from), m_recordEnd(from)
{
}

SegmentReader::Step SegmentReader::faulty(std::string what)
{
    Error error;
    error.kind = ErrorKind::InvalidInput;
    error.message = std::move(what);
    m_fault = std::move(error);
    return Step::Fault;
}

bool SegmentReader::loadBlock()
{
    if (m_isEnd)
        return false;
    m_blockAt += m_block.size();
    m_at = std::exchange(m_skip, 0);
    auto block = m_disk.readRange(m_path, m_blockAt, pagesPerBlock * pageBytes);
    if (!block) {
        m_block.clear();
        m_isEnd = true;
        m_fault = block.error();
        return false;
    }
    m_block = std::move(*block);
    m_isEnd = m_block.size() < pagesPerBlock * pageBytes;
    // A segment that ends within a page, as after a kill, reads as if zeros followed.
    m_block.resize((m_block.size() + pageBytes - 1) / pageBytes * pageBytes, '\0');
    return m_at < m_block.size();
}

bool SegmentReader::next(std::string_view& record)
{
    m_recordStart = m_recordEnd;
    while (!m_fault) {
        if (m_at == m_block.size() && !loadBlock()) {
            if (m_isInside && !m_fault)
                faulty("last record is torn");
            return false;
        }
        if (readFragment(record) == Step::Record) {
            m_recordEnd = offset();
            return true;
        }
    }
    return false;
}

SegmentReader::Step SegmentReader::readFragment(std::string_view& record)
{
    const auto rest = std::string_view(m_block).substr(m_at, pageBytes - m_at % pageBytes);
    const auto head = static_cast<std::uint8_t>(rest.front());
    const auto kind = static_cast<Fragment>(head & fragmentKindMask);
    if (kind == Fragment::PageEnd)
        return skipPage();
    if (rest.size() < fragmentHeaderBytes)
        return faulty("unexpected fragment at the end of a page");
    const std::size_t length = bigEndian(rest.substr(1, 2));
    if (length > rest.size() - fragmentHeaderBytes)
        return faulty("invalid record size " + std::to_string(length));
    const auto part = rest.substr(fragmentHeaderBytes, length);
    m_at += fragmentHeaderBytes + length;
    const auto expected = bigEndian(rest.substr(3, 4));
    if (const auto checksum = crc32c(part); checksum != expected) {
        char text[64];
        std::snprintf(text, sizeof text, "unexpected checksum %x, expected %x", checksum, expected);
        return faulty(text);
    }
    return takeFragment(head, part, record);
}

SegmentReader::Step SegmentReader::skipPage()
{
    const auto rest = std::string_view(m_block).substr(m_at, pageBytes - m_at % pageBytes);
    m_at += rest.size();
    // The first byte's other bits mean nothing.
    if (rest.find_first_not_of('\0', 1) != std::string_view::npos)
        return faulty("unexpected non-zero byte in padded page");
    return Step::Page;
}

SegmentReader::Step SegmentReader::takeFragment(std::uint8_t head, std::string_view part, std::string_view& record)
{
    const auto kind = static_cast<Fragment>(head & fragmentKindMask);
    const bool begins = kind == Fragment::Full || kind == Fragment::First;
    if (begins == m_isInside || kind > Fragment::Last) {
        static constexpr const char* names[] = {"", "full", "first", "middle", "last"};
        if (kind > Fragment::Last)
            return faulty("unexpected record type " + std::to_string(static_cast<int>(kind)));
        return faulty(std::string("unexpected ") + names[static_cast<int>(kind)] + " record"
            + (kind == Fragment::Full ? "" : ", dropping buffer"));
    }
    m_isInside = kind == Fragment::First || kind == Fragment::Middle;
    if (kind == Fragment::Full) {
        record = part;
        return plainRecord(head, record);
    }
    if (kind == Fragment::First)
        m_parts.clear();
    if (m_parts.size() + part.size() > recordBytesMax)
        return faulty("record is too large");
    m_parts += part;
    if (kind != Fragment::Last)
        return Step::Fragment;
    record = m_parts;
    return plainRecord(head, record);
}

SegmentReader::Step SegmentReader::plainRecord(std::uint8_t head, std::string_view& record)
{
    if ((head & (snappyFlag | zstdFlag)) == 0 || record.empty())
        return Step::Record;
    const auto most = std::min(recordBytesMax * 4, record.size() * snappyRatioMax);
    const auto plain =
        (head & snappyFlag) != 0 ? unsnappy(record, most, m_plain) : unzstd(record, recordBytesMax, m_plain);
    if (!plain)
        return faulty(plain.error().message);
    record = m_plain;
    return Step::Record;
}

} // namespace halab::tsdb::wal
