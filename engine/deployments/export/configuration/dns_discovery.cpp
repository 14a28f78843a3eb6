// Replaces DNS discovery of the exported servers with static targets. Names such as a Swarm's "tasks.alertmanager" or a
// headless Service do not resolve outside their original platform.

#include "base/text.h"
#include "base/yaml_access.h"
#include "export/plan.h"
#include "lint/server_facts.h"

#include <algorithm>

namespace halab::exports {

namespace {

/// Returns true if DNS discovery of `address`, a name with a port, is meant to find the web port of `server`.
bool discoversServer(const ExportPlan& plan, const std::string& address, const deploy::DeployedServer& server)
{
    const lint::AddressResolver& addresses = *plan.originalAddresses;
    const auto resolved = addresses.resolve(originalSender(plan), {.value = address, .location = {}}, server.kind);
    return (resolved.includes(server) && resolved.port == lint::webPortOf(server)) ||
        addresses.findIntendedServer(originalSender(plan), address) == &server;
}

/// Resolves a dns_sd_configs list to the exported servers. Returns their addresses, quoted and comma-separated. Returns
/// an empty string if any DNS name matches no exported server.
std::string resolveDnsTargets(const ExportPlan& plan, const yaml::Node& dnsConfigs)
{
    std::string out;
    for (const yaml::Node& config : dnsConfigs.items) {
        const yaml::Node* names = config.find("names");
        const yaml::Node* port = config.find("port");
        for (std::size_t i = 0; i < (names == nullptr ? 1 : names->items.size()); ++i) {
            const auto previousSize = out.size();
            for (const ServerGroup* group : {&plan.prometheus, &plan.alertmanager})
                for (const PlannedServer& member : group->members)
                    if (names != nullptr && port != nullptr && member.server != nullptr &&
                        discoversServer(plan, names->items[i].scalar + ":" + port->scalar, *member.server))
                        out += (out.empty() ? "'" : ", '") + group->addressOf(member) + "'";
            if (out.size() == previousSize)
                return {};
        }
    }
    return out;
}

int lastLineOf(const yaml::Node& node)
{
    int last = node.line;
    for (const yaml::Node& item : node.items)
        last = std::max(last, lastLineOf(item));
    for (const yaml::Member& member : node.members)
        last = std::max({last, member.key.line, lastLineOf(member.value)});
    return last;
}

/// Replaces a dns_sd_configs entry in `lines` with static_configs. Skips entries in YAML flow style.
void replaceWithStaticConfigs(
    std::vector<std::string>& lines, const yaml::Member& dnsConfigs, const std::string& targets)
{
    const auto first = static_cast<std::size_t>(dnsConfigs.key.line - 1);
    const auto last = static_cast<std::size_t>(lastLineOf(dnsConfigs.value));
    const auto column = static_cast<std::size_t>(dnsConfigs.key.column - 1);
    if (last > lines.size() || lines[first].find_first_not_of(" -") != column ||
        lines[first].compare(column, dnsConfigs.key.scalar.size(), dnsConfigs.key.scalar) != 0)
        return; // flow style, or already replaced through a YAML merge into another job
    const auto dash = first + 1 < last ? lines[first + 1].find("- ") : column;
    lines[first] = lines[first].substr(0, column) + "static_configs:";
    lines.erase(
        lines.begin() + static_cast<std::ptrdiff_t>(first + 1), lines.begin() + static_cast<std::ptrdiff_t>(last));
    lines.insert(lines.begin() + static_cast<std::ptrdiff_t>(first + 1),
        std::string(dash == std::string::npos ? column : std::max(dash, column), ' ') + "- targets: [" + targets + "]");
}

} // namespace

std::string replaceDnsDiscovery(const ExportPlan& plan, const std::string& text)
{
    const auto root = yaml::load(text, {}, yaml::Dialect::GoV2);
    if (!root || !text.contains("dns_sd_configs"))
        return text;
    std::vector<std::pair<const yaml::Member*, std::string>> replacements;
    for (const char* list : {"alerting.alertmanagers", "scrape_configs"})
        for (const yaml::Node& entry : yaml::itemsOf(yaml::memberAt(&*root, list)))
            for (const yaml::Member& member : entry.members)
                if (member.key.scalar == "dns_sd_configs" && entry.find("static_configs") == nullptr)
                    if (auto targets = resolveDnsTargets(plan, member.value); !targets.empty())
                        replacements.emplace_back(&member, std::move(targets));
    std::ranges::sort(
        replacements, std::greater{}, [](const auto& replacement) { return replacement.first->key.line; });
    auto lines = deploy::splitLines(text);
    for (const auto& [member, targets] : replacements)
        replaceWithStaticConfigs(lines, *member, targets);
    const std::string out = joined(lines, "\n") + "\n";
    return yaml::load(out, {}, yaml::Dialect::GoV2) ? out : text;
}

} // namespace halab::exports
