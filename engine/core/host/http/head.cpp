#include "host/http/head.h"

#include "base/ascii.h"
#include "base/gotext.h"
#include "base/text.h"

#include <algorithm>
#include <utility>

namespace halab::http {

namespace {

bool isSpaceOrTab(char c) { return c == ' ' || c == '\t'; }

bool isTokenByte(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
        std::string_view("!#$%&'*+-.^_`|~").contains(c);
}

} // namespace

bool isToken(std::string_view text) { return !text.empty() && std::ranges::all_of(text, isTokenByte); }

bool headerHasToken(const Headers& headers, std::string_view name, std::string_view token)
{
    for (const auto& [field, value] : headers.all()) {
        if (!equalIgnoringCase(field, name))
            continue;
        for (std::size_t begin = 0; begin <= value.size();) {
            const auto end = std::min(value.find(',', begin), value.size());
            if (equalIgnoringCase(trimmed(std::string_view(value).substr(begin, end - begin)), token))
                return true;
            begin = end + 1;
        }
    }
    return false;
}

ParseProgress HeadReader::feed(std::string& buffer)
{
    std::size_t consumed = 0;
    auto parsed = ParseProgress::Incomplete;
    for (std::size_t from = m_scannedBytes; parsed == ParseProgress::Incomplete; from = consumed) {
        const auto end = buffer.find('\n', from);
        if (end == std::string::npos)
            break;
        auto line = std::string_view(buffer).substr(consumed, end - consumed);
        if (line.ends_with('\r'))
            line.remove_suffix(1);
        consumed = end + 1;
        parsed = parseLine(line);
    }
    buffer.erase(0, consumed);
    m_consumedBytes += consumed;
    m_scannedBytes = buffer.size();
    if (parsed == ParseProgress::Failed)
        return parsed;
    return m_consumedBytes + (parsed == ParseProgress::Incomplete ? buffer.size() : 0) > m_bytesMax ? failWith({})
                                                                                                    : parsed;
}

void HeadReader::finish(const std::string& buffer)
{
    if (buffer.empty() || parseLine(buffer) != ParseProgress::Failed)
        failWith("unexpected EOF");
}

ParseProgress HeadReader::parseLine(std::string_view line)
{
    if (!m_firstLine && !m_isTrailer) {
        m_firstLine = line;
        return ParseProgress::Incomplete;
    }
    if (!line.empty() && isSpaceOrTab(line.front())) {
        if (!m_pendingField)
            return failWith("malformed MIME header initial line: " + std::string(line));
        (*m_pendingField += ' ') += trimmed(line);
        return ParseProgress::Incomplete;
    }
    flushPendingField();
    if (line.empty())
        return ParseProgress::Complete;
    if (!line.contains(':'))
        return failWith("malformed MIME header: missing colon: " + goQuote(line));
    m_pendingField = trimmed(line);
    return ParseProgress::Incomplete;
}

void HeadReader::flushPendingField()
{
    const auto field = std::exchange(m_pendingField, std::nullopt);
    const auto colon = field ? field->find(':') : 0;
    if (colon != 0) // skip fields without a name
        m_fields.add(field->substr(0, colon), std::string(trimmed(std::string_view(*field).substr(colon + 1))));
}

ParseProgress HeadReader::failWith(std::string text)
{
    m_failure = std::move(text);
    return ParseProgress::Failed;
}

} // namespace halab::http
