// Finds the programs other than Prometheus that send alerts, such as the rulers of Loki and Thanos.

#include "base/text.h"
#include "deploy/sources/other_tools.h"
#include "export/review/missing_values.h"
#include "pairing/review.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <array>

namespace halab::pairing {

namespace {

/// The keys with which the rulers of Loki, Mimir and Cortex, and a ThanosRuler, name their Alertmanagers.
constexpr auto senderKeys = std::to_array<std::string_view>({"alertmanager_url", "alertmanagersUrl"});

/// One sender, with its URLs separated by commas.
struct OtherSender {
    SourceLocation location;
    std::string urls;
};

bool mentionsSenderKey(const std::string& text)
{
    return std::ranges::any_of(senderKeys, [&](std::string_view key) { return text.contains(key); });
}

void collectSenders(const deploy::SourceDocument& document, const yaml::Node& node, std::vector<OtherSender>& out)
{
    for (const yaml::Node& item : node.items)
        collectSenders(document, item, out);
    for (const auto& [key, value] : node.members) {
        if (std::ranges::contains(senderKeys, key.scalar))
            out.push_back({deploy::locationOf(key, document.location.file),
                value.scalar + joined(value.items, ",", &yaml::Node::scalar)});
        else
            collectSenders(document, value, out);
    }
    if (node.scalar.size() < document.text.size() && mentionsSenderKey(node.scalar) && &node != document.root.get())
        if (const auto embedded = deploy::embeddedDocument(document, node); embedded.root)
            collectSenders(embedded, *embedded.root, out);
}

std::vector<OtherSender> findOtherSenders(const deploy::DeploymentInput& input)
{
    std::vector<OtherSender> out;
    for (const deploy::DeployedServer* server : input.deployment.serversOfKind(ServerKind::Other)) {
        std::string urls;
        for (const deploy::ServerFlag& flag : server->flags)
            if (deploy::namesAlertmanagers(flag))
                urls += flag.value.value + ",";
        if (!urls.empty())
            out.push_back({server->location, urls});
    }
    deploy::DeploymentInput parsed;
    for (const auto& [file, text] : input.files) {
        if (!mentionsSenderKey(text) || !deploy::mayHoldYaml(input, file))
            continue;
        parsed.files[file] = text;
        for (const deploy::SourceDocument& document : deploy::documentsOf(parsed, file))
            if (document.root)
                collectSenders(document, *document.root, out);
    }
    return out;
}

} // namespace

void reportOtherSenders(PairDraft& draft)
{
    const auto members = draft.members(ServerKind::Alertmanager);
    if (members.size() < 2)
        return;
    const PairMember from = draft.first(ServerKind::Prometheus);
    for (const OtherSender& sender : findOtherSenders(draft.original())) {
        std::set<const deploy::DeployedServer*> reached;
        std::size_t unknownCount = 0;
        for (const std::string& url : splitAt(sender.urls, ',')) {
            const std::string address = exports::authorityOf(trimmed(url));
            const auto resolved = draft.resolve(from, address);
            unknownCount += !address.empty() && resolved.servers.empty() ? 1 : 0;
            for (const PairMember& member : members)
                if (resolved.includes(*member.server))
                    reached.insert(member.server);
        }
        if (reached.size() == 1 && unknownCount == 0)
            draft.reportSingle(I18n::tr("%1:%2 sends alerts to only one Alertmanager. Add the other one there."),
                {sender.location.file, std::to_string(sender.location.line)});
    }
}

} // namespace halab::pairing
