#include "host/http/head.h"

#include "base/ascii.h"
#include "base/gotext.h"
#include "base/text.h"

#include <algorithm>
#include <utility>

namespace halab::http {

namespace {

bool isBlank(char c) { return c == ' ' || c == '\t'; }

bool isTokenByte(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
        std::string_view("!#$%&'*+-.^_`|~").find(c) != std::string_view::npos;
}

} // namespace

bool isToken(std::string_view text) { return !text.empty() && std::ranges::all_of(text, isTokenByte); }

bool listHas(const Headers& headers, std::string_view name, std::string_view token)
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

Parsed HeadReader::feed(std::string& buffer)
{
    std::size_t taken = 0;
    auto parsed = Parsed::Incomplete;
    for (std::size_t from = m_searched; parsed == Parsed::Incomplete; from = taken) {
        const auto end = buffer.find('\n', from);
        if (end == std::string::npos)
            break;
        auto line = std::string_view(buffer).substr(taken, end - taken);
        if (line.ends_with('\r'))
            line.remove_suffix(1);
        taken = end + 1;
        parsed = takeLine(line);
    }
    buffer.erase(0, taken);
    m_bytes += taken;
    m_searched = buffer.size();
    if (parsed == Parsed::Failed)
        return parsed;
    return m_bytes + (parsed == Parsed::Incomplete ? buffer.size() : 0) > m_bytesMax ? failWith({}) : parsed;
}

void HeadReader::finish(const std::string& buffer)
{
    if (buffer.empty() || takeLine(buffer) != Parsed::Failed)
        failWith("unexpected EOF");
}

Parsed HeadReader::takeLine(std::string_view line)
{
    if (!m_firstLine && !m_isTrailer) {
        m_firstLine = line;
        return Parsed::Incomplete;
    }
    if (!line.empty() && isBlank(line.front())) {
        if (!m_field)
            return failWith("malformed MIME header initial line: " + std::string(line));
        (*m_field += ' ') += trimmed(line);
        return Parsed::Incomplete;
    }
    addField();
    if (line.empty())
        return Parsed::Complete;
    if (line.find(':') == std::string_view::npos)
        return failWith("malformed MIME header: missing colon: " + goQuote(line));
    m_field = trimmed(line);
    return Parsed::Incomplete;
}

void HeadReader::addField()
{
    const auto field = std::exchange(m_field, std::nullopt);
    const auto colon = field ? field->find(':') : 0;
    if (colon != 0) // skip fields without a name
        m_fields.add(field->substr(0, colon), std::string(trimmed(std::string_view(*field).substr(colon + 1))));
}

Parsed HeadReader::failWith(std::string text)
{
    m_failure = std::move(text);
    return Parsed::Failed;
}

} // namespace halab::http
