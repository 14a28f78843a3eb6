#include "host/kernel/aliases.h"

#include "base/letters.h"

#include <algorithm>

namespace halab::kernel {

namespace {

constexpr std::string_view localhost = "localhost";

/// Converts to lower case, removes a trailing dot, and maps loopback addresses to "localhost".
std::string plainName(std::string_view name)
{
    if (Aliases::isLocalhost(name))
        return std::string(localhost);
    auto out = lowerCase(name);
    if (out.size() > 1 && out.ends_with('.'))
        out.pop_back();
    return out;
}

} // namespace

bool Aliases::isLocalhost(std::string_view name) { return name == localhost || name == "127.0.0.1" || name == "::1"; }

void Aliases::add(const HostSpec& host)
{
    for (const HostAlias& alias : host.aliases)
        m_entries.emplace(plainName(alias.name),
            Entry{.host = host.name, .machine = host.machine, .port = alias.port, .inside = alias.inside});
    if (host.speaksPlainly)
        m_plain.insert(host.name);
}

void Aliases::setMachine(std::string_view host, const std::string& machine)
{
    for (auto& [name, entry] : m_entries)
        if (entry.host == host)
            entry.machine = machine;
}

void Aliases::leave(std::string_view host, const IpAddress& address)
{
    for (auto& [name, entry] : m_entries)
        if (entry.host == host && IpAddress::parse(name))
            entry.host = address.toString();
    if (m_plain.contains(host))
        m_plain.insert(address.toString());
}

Aliases::Places Aliases::find(std::string_view machine, const Endpoint& place) const
{
    const auto placeOf = [](std::string_view whole) { return whole.substr(0, whole.find('\n')); };
    const auto collect = [&](const std::string& name, std::uint16_t port) {
        const auto [first, last] = m_entries.equal_range(name);
        Places out;
        for (auto it = first; it != last; ++it) {
            const Entry& entry = it->second;
            const Endpoint there{.host = entry.host, .port = entry.inside != 0 ? entry.inside : place.port};
            const bool isMeant = entry.port == port &&
                (name != localhost || entry.machine == machine || entry.machine.empty()) &&
                (!name.ends_with(onMachine) || placeOf(entry.machine) == placeOf(machine));
            if (isMeant && std::ranges::find(out, there) == out.end())
                out.push_back(there);
        }
        return out;
    };
    const auto name = plainName(place.host);
    for (const std::string& one : {name + std::string(onMachine), name})
        for (const std::uint16_t port : {place.port, std::uint16_t{0}})
            if (auto out = collect(one, port); !out.empty())
                return out;
    return {};
}

std::string Aliases::nameOf(std::string_view machine, const Endpoint& place) const
{
    std::set<std::string> hosts;
    for (const Endpoint& one : find(machine, place))
        hosts.insert(one.host);
    const auto [first, last] = m_entries.equal_range(plainName(place.host));
    for (auto it = first; place.port == 0 && it != last; ++it)
        hosts.insert(it->second.host);
    return hosts.size() == 1 ? *hosts.begin() : std::string();
}

bool Aliases::isItself(std::string_view host, std::string_view machine, const Endpoint& place) const
{
    if (!isLocalhost(place.host))
        return false;
    const auto [first, last] = m_entries.equal_range(localhost);
    const bool isElsewhere = std::any_of(first, last, [&](const auto& one) {
        const Entry& entry = one.second;
        return entry.host == host && entry.inside == place.port && entry.port != 0 && entry.port != place.port;
    });
    const auto others = find(machine, place);
    return !isElsewhere || std::ranges::all_of(others, [&](const Endpoint& one) { return one.host == host; });
}

bool Aliases::speaksPlainly(std::string_view machine, const Endpoint& place) const
{
    if (m_plain.contains(place.host))
        return true;
    const auto found = find(machine, place);
    return !found.empty() &&
        std::ranges::all_of(found, [&](const Endpoint& one) { return m_plain.contains(one.host); });
}

} // namespace halab::kernel
