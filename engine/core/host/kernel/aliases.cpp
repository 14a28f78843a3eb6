#include "host/kernel/aliases.h"

#include "base/letters.h"

#include <algorithm>

namespace halab::kernel {

namespace {

constexpr std::string_view localhost = "localhost";

/// Converts to lower case, removes a trailing dot, and maps loopback addresses to "localhost".
std::string normalizeHostName(std::string_view name)
{
    if (HostAliasTable::isLocalhost(name))
        return std::string(localhost);
    auto out = lowerCase(name);
    if (out.size() > 1 && out.ends_with('.'))
        out.pop_back();
    return out;
}

} // namespace

bool HostAliasTable::isLocalhost(std::string_view name)
{
    return name == localhost || name == "127.0.0.1" || name == "::1";
}

void HostAliasTable::add(const HostSpec& host)
{
    std::erase_if(m_entries, [&](const auto& entry) { return entry.second.host == host.name; });
    for (const HostAlias& alias : host.aliases)
        m_entries.emplace(normalizeHostName(alias.name),
            Entry{.host = host.name, .machine = host.machine, .port = alias.port, .targetPort = alias.inside});
    if (host.speaksPlainly)
        m_plainTextHosts.insert(host.name);
}

void HostAliasTable::setMachine(std::string_view host, const std::string& machine)
{
    for (auto& [name, entry] : m_entries)
        if (entry.host == host)
            entry.machine = machine;
}

void HostAliasTable::releaseAddress(std::string_view host, const IpAddress& address)
{
    for (auto& [name, entry] : m_entries)
        if (entry.host == host && IpAddress::parse(name))
            entry.host = address.toString();
    if (m_plainTextHosts.contains(host))
        m_plainTextHosts.insert(address.toString());
}

HostAliasTable::Endpoints HostAliasTable::resolve(std::string_view machine, const Endpoint& endpoint) const
{
    const auto baseMachineName = [](std::string_view fullName) { return fullName.substr(0, fullName.find('\n')); };
    const auto collect = [&](const std::string& name, std::uint16_t port) {
        const auto [first, last] = m_entries.equal_range(name);
        Endpoints out;
        for (auto it = first; it != last; ++it) {
            const Entry& entry = it->second;
            const Endpoint target{.host = entry.host, .port = entry.targetPort != 0 ? entry.targetPort : endpoint.port};
            const bool matches = entry.port == port &&
                (name != localhost || entry.machine == machine || entry.machine.empty()) &&
                (!name.ends_with(machineScopeSuffix) || baseMachineName(entry.machine) == baseMachineName(machine));
            if (matches && !std::ranges::contains(out, target))
                out.push_back(target);
        }
        return out;
    };
    const auto name = normalizeHostName(endpoint.host);
    for (const std::string& candidate : {name + std::string(machineScopeSuffix), name})
        for (const std::uint16_t port : {endpoint.port, std::uint16_t{0}})
            if (auto out = collect(candidate, port); !out.empty())
                return out;
    return {};
}

std::string HostAliasTable::uniqueHostName(std::string_view machine, const Endpoint& endpoint) const
{
    std::set<std::string> hosts;
    for (const Endpoint& target : resolve(machine, endpoint))
        hosts.insert(target.host);
    const auto [first, last] = m_entries.equal_range(normalizeHostName(endpoint.host));
    for (auto it = first; endpoint.port == 0 && it != last; ++it)
        hosts.insert(it->second.host);
    return hosts.size() == 1 ? *hosts.begin() : std::string();
}

bool HostAliasTable::refersToSelf(std::string_view host, std::string_view machine, const Endpoint& endpoint) const
{
    if (!isLocalhost(endpoint.host))
        return false;
    const auto [first, last] = m_entries.equal_range(localhost);
    const bool isPortRemapped = std::any_of(first, last, [&](const auto& item) {
        const Entry& entry = item.second;
        return entry.host == host && entry.targetPort == endpoint.port && entry.port != 0 &&
            entry.port != endpoint.port;
    });
    const auto others = resolve(machine, endpoint);
    return !isPortRemapped || std::ranges::all_of(others, [&](const Endpoint& target) { return target.host == host; });
}

bool HostAliasTable::expectsPlainText(std::string_view machine, const Endpoint& endpoint) const
{
    if (m_plainTextHosts.contains(endpoint.host))
        return true;
    const auto found = resolve(machine, endpoint);
    return !found.empty() &&
        std::ranges::all_of(found, [&](const Endpoint& target) { return m_plainTextHosts.contains(target.host); });
}

} // namespace halab::kernel
