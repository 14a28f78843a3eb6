#include "host/http/reference.h"

#include <algorithm>
#include <vector>

namespace halab::http {

namespace {

/// Resolves `reference` against the path `base`, and removes "." and ".." segments.
std::string resolvePath(std::string_view base, std::string_view reference)
{
    std::string full(reference);
    if (reference.empty())
        full = base;
    else if (!reference.starts_with('/'))
        full.insert(0, base.substr(0, base.rfind('/') + 1));
    if (full.empty())
        return full;
    std::vector<std::string_view> segments;
    bool endsInFolder = false;
    const auto path = std::string_view(full).substr(full.starts_with('/') ? 1 : 0);
    for (std::size_t from = 0; from <= path.size();) {
        const auto slash = std::min(path.find('/', from), path.size());
        const auto segment = path.substr(from, slash - from);
        endsInFolder = segment == "." || segment == "..";
        if (!endsInFolder)
            segments.push_back(segment);
        else if (segment == ".." && !segments.empty())
            segments.pop_back();
        from = slash + 1;
    }
    if (endsInFolder)
        segments.emplace_back();
    std::string out;
    for (const auto segment : segments)
        (out += '/') += segment;
    return out;
}

} // namespace

std::string wirePath(const std::string& path)
{
    static constexpr std::string_view allowedPunctuation = "-_.~!$&'()*+,/:;=@%[]";
    const bool isValid = std::ranges::all_of(path, [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
            allowedPunctuation.contains(c);
    });
    return isValid ? path : escapePath(percentDecode(path));
}

Result<Url> resolveReference(const Url& base, std::string_view reference)
{
    auto url = parseUrl(reference);
    HALAB_TRY(url);
    if (!url->scheme.empty() || !url->host.empty() || !url->userInfo.empty()) {
        if (url->scheme.empty())
            url->scheme = base.scheme;
        if (!url->host.empty() || url->path.starts_with('/')) // "mailto:a" has no path
            url->path = resolvePath({}, wirePath(url->path));
        return url;
    }
    const bool hasQuery = reference.substr(0, reference.find('#')).contains('?');
    if (url->path.empty() && !hasQuery) {
        url->query = base.query;
        if (url->fragment.empty())
            url->fragment = base.fragment;
    }
    url->scheme = base.scheme;
    url->userInfo = base.userInfo;
    url->host = base.host;
    url->port = base.port;
    url->path = resolvePath(wirePath(base.path), wirePath(url->path));
    return url;
}

} // namespace halab::http
