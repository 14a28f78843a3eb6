#include "host/dns/resolv_conf.h"

#include <algorithm>
#include <charconv>

namespace halab::dns {

namespace {

constexpr std::size_t serversMax = 16, searchDomainsMax = 32;
constexpr std::uint16_t dnsPort = 53;

std::vector<std::string> splitFields(std::string_view line)
{
    std::vector<std::string> out;
    while (true) {
        const auto begin = line.find_first_not_of(" \t\r");
        if (begin == std::string_view::npos)
            return out;
        const auto end = std::min(line.find_first_of(" \t\r", begin), line.size());
        out.emplace_back(line.substr(begin, end - begin));
        line.remove_prefix(end);
    }
}

std::string withTrailingDot(std::string name)
{
    if (!name.ends_with('.'))
        name += '.';
    return name;
}

void readOptions(const std::vector<std::string>& words, ResolvConf& out)
{
    constexpr std::string_view ndotsPrefix = "ndots:";
    for (const std::string& word : words) {
        if (!word.starts_with(ndotsPrefix))
            continue;
        int value = 1;
        (void)std::from_chars(word.data() + ndotsPrefix.size(), word.data() + word.size(), value);
        out.ndots = std::clamp(value, 0, 15);
    }
}

} // namespace

std::vector<std::string> ResolvConf::candidateNames(const std::string& name) const
{
    if (name.ends_with('.'))
        return {name};
    std::vector<std::string> out;
    const bool hasEnoughDots = std::ranges::count(name, '.') >= ndots;
    if (hasEnoughDots)
        out.push_back(name + ".");
    for (const std::string& domain : searchDomains)
        out.push_back(withTrailingDot(domain == "." ? name : name + "." + domain));
    if (!hasEnoughDots)
        out.push_back(name + ".");
    return out;
}

ResolvConf parseResolvConf(std::string_view text)
{
    ResolvConf out;
    while (!text.empty()) {
        const auto end = std::min(text.find('\n'), text.size());
        const auto words = splitFields(text.substr(0, end));
        text.remove_prefix(std::min(end + 1, text.size()));
        if (words.size() < 2 || words[0].starts_with('#') || words[0].starts_with(';'))
            continue;
        if (words[0] == "nameserver" && out.servers.size() < serversMax) {
            if (const auto address = IpAddress::parse(words[1]))
                out.servers.push_back({*address, dnsPort});
        } else if (words[0] == "domain" || words[0] == "search") {
            const auto last = words[0] == "domain" ? 2 : std::min(words.size(), searchDomainsMax + 1);
            out.searchDomains.assign(words.begin() + 1, words.begin() + static_cast<std::ptrdiff_t>(last));
        } else if (words[0] == "options") {
            readOptions(words, out);
        }
    }
    return out;
}

} // namespace halab::dns
