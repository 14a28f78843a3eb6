// The predicate `am.silence: {at, match, covers, covers_any, state, origin, equal_on, count, exactly}`: true if an
// Alertmanager has a matching silence.

#include "host/vocabulary.h"
#include "lab/evidence/silence_effect.h"
#include "lab/predicates/api_responses.h"
#include "lab/predicates/per_node_predicate.h"
#include "lab/predicates/table.h"
#include "tracking/event_fields.h"

#include <algorithm>

namespace halab::lab {

namespace {

SilenceEffect::LabelValues resolveLabelValues(SilenceEffect::LabelValues labels, const Evidence& evidence)
{
    for (auto& [name, value] : labels)
        value = resolveValue(value, evidence).value_or(value);
    return labels;
}

/// Parses the value of `covers_any`, a list of label maps.
std::vector<SilenceEffect::LabelValues> readCoveredAlerts(const yaml::Node& list, Reading& reading)
{
    constexpr std::size_t alertsMax = 50;
    std::vector<SilenceEffect::LabelValues> out;
    const auto isLabelMap = [](const yaml::Node& item) { return item.kind == yaml::Node::Kind::Map; };
    if (list.items.empty() || list.items.size() > alertsMax || !std::ranges::all_of(list.items, isLabelMap)) {
        reading.complain(list, "“covers_any” must be a list of 1 to " + std::to_string(alertsMax) + " maps of labels");
        return out;
    }
    for (const auto& item : list.items) {
        auto& labels = out.emplace_back();
        MapReader fields(item, "an alert's labels", reading);
        for (const auto& member : item.members)
            fields.string(member.key.scalar, labels[member.key.scalar]);
    }
    return out;
}

/// Estimates from the trace when the silence reached `state` on `node`. Uses the silence's last event for "expired",
/// and its first event for any other state. Returns the current time if there is no such event.
PredicateResult silenceStateSince(
    const std::string& id, const std::string& state, const std::string& node, const Evidence& evidence)
{
    const auto isAboutSilence = [&](const Event& e) { return e.node == node && field::id(e) == id; };
    const Event* cause = nullptr;
    const bool expired = state == "expired";
    for (const auto* kind : {kind::silenceCreated, kind::silenceMerged, kind::silenceExpired, kind::silenceUpdated}) {
        if (kind == kind::silenceExpired && !expired)
            continue;
        const auto* event =
            expired ? evidence.events().last(kind, isAboutSilence) : evidence.events().first(kind, 0, isAboutSilence);
        if (event && (!cause || (expired ? event->at > cause->at : event->at < cause->at)))
            cause = event;
    }
    return cause ? PredicateResult::yes(cause->at) : PredicateResult::yes(evidence.now());
}

class AmSilencePredicate final : public PerNodePredicate {
public:
    AmSilencePredicate(const yaml::Node& node, Reading& reading)
        : PerNodePredicate({NodeKind::Alertmanager})
    {
        MapReader fields(node, "an “am.silence” predicate", reading);
        readNodes(fields);
        fields.stringMap("match", m_match);
        fields.stringMap("covers", m_coveredLabels);
        if (const auto* alerts = fields.optional("covers_any"))
            m_anyCoveredAlerts = readCoveredAlerts(*alerts, reading);
        fields.choice("state", m_state, {"active", "pending", "expired"});
        fields.string("origin", m_originNode);
        fields.strings("equal_on", m_equalOn);
        m_count.read(fields, reading);
        readExactNodeCount(fields);
        fields.finish();
    }

    std::vector<std::string> referencedNodes() const override
    {
        auto out = PerNodePredicate::referencedNodes();
        out.append_range(m_equalOn);
        if (!m_originNode.empty())
            out.push_back(m_originNode);
        return out;
    }

private:
    PredicateResult evaluateNode(const std::string& node, const EvidenceScope& scope, Evidence& evidence) const override
    {
        const auto* response = freshResponse(node, silencesPath, scope, evidence);
        if (!response)
            return PredicateResult::unknown();
        int count = 0;
        for (std::size_t i = 0; i < response->json.size(); ++i) {
            const auto& silence = response->json.at(i);
            if (!matchesSilence(silence, evidence))
                continue;
            const auto equal = holdsOnOtherNodes(m_equalOn, silencesPath, scope, evidence,
                [&](const json::Value& others) { return containsSilence(others, silence); });
            if (!equal)
                return PredicateResult::unknown();
            if (*equal && !m_count.isSet())
                return silenceStateSince(silence["id"].text(), m_state, node, evidence);
            count += *equal ? 1 : 0;
        }
        return m_count.isSet() ? m_count.evaluate(count, *response) : PredicateResult::no();
    }

    bool hasWantedEffect(const SilenceEffect& effect, const Evidence& evidence) const
    {
        const auto selects = [&](const auto& label) { return effect.selects(label.first, label.second); };
        const auto mutes = [&](const auto& alert) { return effect.mutes(resolveLabelValues(alert, evidence)); };
        return std::ranges::all_of(resolveLabelValues(m_match, evidence), selects) &&
            (m_coveredLabels.empty() || mutes(m_coveredLabels)) &&
            (m_anyCoveredAlerts.empty() || std::ranges::any_of(m_anyCoveredAlerts, mutes));
    }

    bool matchesSilence(const json::Value& silence, const Evidence& evidence) const
    {
        if ((!m_state.empty() && silence["status"]["state"].text() != m_state) ||
            !hasWantedEffect(SilenceEffect::fromApi(silence), evidence))
            return false;
        if (m_originNode.empty())
            return true;
        const auto id = silence["id"].text();
        const auto* created =
            evidence.events().first(kind::silenceCreated, 0, [&](const Event& e) { return field::id(e) == id; });
        return created && isNamed(created->node, m_originNode, evidence);
    }

    SilenceEffect::LabelValues m_match, m_coveredLabels;
    std::vector<SilenceEffect::LabelValues> m_anyCoveredAlerts;
    std::string m_state, m_originNode;
    /// Nodes that must have an identical silence.
    std::vector<std::string> m_equalOn;
    CountCondition m_count;
};

} // namespace

const PredicateKind amSilencePredicate{"am.silence", readPredicate<AmSilencePredicate>};

} // namespace halab::lab
