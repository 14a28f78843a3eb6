#include "host/http/form.h"

#include "base/ascii.h"
#include "base/media_type.h"
#include "base/text.h"

#include <algorithm>
#include <utility>

namespace halab::http {

namespace {

/// Of a form in a body, but for multipart ones. Go's bound.
constexpr std::size_t formBytesMax = 10 * 1024 * 1024;
/// Of a multipart body. Go's bound.
constexpr std::size_t partsMax = 1000;

std::string contentType(const Request& request)
{
    const std::string type = request.headers.value("Content-Type");
    return type.empty() ? "application/octet-stream" : type;
}

std::string_view withoutLeadingBlanks(std::string_view text)
{
    return text.substr(std::min(text.find_first_not_of(" \t"), text.size()));
}

std::string_view withoutBlanks(std::string_view text) { return trimmed(text, " \t\r\n"); }

/// The parts of a multipart body, one after the other. Source: mime/multipart of Go.
class PartReader {
public:
    PartReader(std::string_view body, const std::string& boundary) : m_body(body), m_boundary("--" + boundary) {}

    /// Skips what stands before the first part; false if there is no boundary.
    bool begin()
    {
        while (m_at < m_body.size()) {
            const auto line = takeLine();
            if (!line.starts_with(m_boundary))
                continue;
            if (withoutLeadingBlanks(line.substr(m_boundary.size())) == "\n")
                m_newline = "\n"; // a sender without carriage returns
            if (readBoundary(line))
                return true;
        }
        return false;
    }
    bool isDone() const { return m_isDone; }

    /// The next part's Content-Disposition and its content; false if it is malformed.
    bool next(std::string& disposition, std::string_view& content)
    {
        return readHeader(disposition) && readContent(content);
    }

private:
    /// With its end; empty when there is none left.
    std::string_view takeLine()
    {
        const auto newline = m_body.find('\n', m_at);
        const auto end = newline == std::string_view::npos ? m_body.size() : newline + 1;
        const auto start = std::exchange(m_at, end);
        return m_body.substr(start, end - start);
    }

    /// Whether the line is a boundary and no more. That of the end has two more dashes.
    bool readBoundary(std::string_view line)
    {
        auto after = line.substr(m_boundary.size());
        m_isDone = after.starts_with("--");
        after = withoutLeadingBlanks(after.substr(m_isDone ? 2 : 0));
        return after == m_newline || (m_isDone && after.empty());
    }

    bool readHeader(std::string& disposition)
    {
        std::string other;
        std::string* field = nullptr; // a line with a blank in front continues it
        while (m_at < m_body.size()) {
            const auto line = takeLine();
            const auto colon = line.find(':');
            if (withoutBlanks(line).empty())
                return line.ends_with('\n');
            if (line.front() == ' ' || line.front() == '\t') {
                if (!field)
                    return false;
                field->append(" ").append(withoutBlanks(line));
                continue;
            }
            if (colon == std::string_view::npos)
                return false;
            const bool isWanted = disposition.empty() && equalIgnoringCase(line.substr(0, colon), "content-disposition");
            field = isWanted ? &disposition : &other;
            *field = withoutBlanks(line.substr(colon + 1));
        }
        return false;
    }

    bool readContent(std::string_view& content)
    {
        const std::string delimiter = std::string(m_newline) + m_boundary;
        // Where there is no content, the end of the header's last line is that before the boundary.
        for (auto at = m_body.find(delimiter, m_at - m_newline.size()); at != std::string_view::npos;
             at = m_body.find(delimiter, at + 1)) {
            const auto after = m_body.substr(at + delimiter.size());
            if (!after.starts_with("--") && after.find_first_of(" \t\r\n") != 0)
                continue; // a longer word
            content = m_body.substr(m_at, std::max(at, m_at) - m_at);
            m_at = at + m_newline.size();
            return readBoundary(takeLine());
        }
        return false;
    }

    std::string_view m_body;
    std::size_t m_at = 0;
    std::string m_boundary;
    std::string_view m_newline = "\r\n";
    bool m_isDone = false;
};

} // namespace

Form parseForm(const Request& request)
{
    Form form;
    if (request.method == "POST" || request.method == "PUT" || request.method == "PATCH") {
        const MediaType media = parseMediaType(contentType(request));
        form.fault = media.fault;
        if (media.type == "application/x-www-form-urlencoded" && request.body.size() > formBytesMax) {
            form.fault = "http: POST too large";
        } else if (media.type == "application/x-www-form-urlencoded") {
            form.values = parseQuery(request.body);
            if (form.fault.empty())
                form.fault = queryFault(request.body);
        }
    }
    const QueryValues inUrl = parseQuery(request.query);
    form.values.insert(form.values.end(), inUrl.begin(), inUrl.end());
    if (form.fault.empty())
        form.fault = queryFault(request.query);
    return form;
}

QueryValues parseMultipartForm(const Request& request)
{
    const MediaType media = parseMediaType(contentType(request));
    const auto boundary = media.parameters.find("boundary");
    if (media.type != "multipart/form-data" || boundary == media.parameters.end() || boundary->second.empty())
        return {};
    PartReader parts(request.body, boundary->second);
    if (!parts.begin())
        return {};
    QueryValues values;
    for (std::size_t count = 0; !parts.isDone(); ++count) {
        std::string disposition;
        std::string_view content;
        if (count == partsMax || !parts.next(disposition, content))
            return {};
        const MediaType part = parseMediaType(disposition);
        const auto name = part.parameters.find("name");
        const bool isFile = part.parameters.contains("filename") && !part.parameters.at("filename").empty();
        if (part.type == "form-data" && name != part.parameters.end() && !name->second.empty() && !isFile)
            values.emplace_back(name->second, std::string(content));
    }
    return values;
}

} // namespace halab::http
