// The predicate `am.alert: {at, match, state, equal_on, count, exactly}`: true if an Alertmanager has a matching alert.

#include "exercise/intervals.h"
#include "host/vocabulary.h"
#include "lab/predicates/api_responses.h"
#include "lab/predicates/per_node_predicate.h"
#include "lab/predicates/table.h"
#include "tracking/event_fields.h"

namespace halab::lab {

namespace {

constexpr char alertsPath[] = "/api/v2/alerts";

class AmAlertPredicate final : public PerNodePredicate {
public:
    AmAlertPredicate(const yaml::Node& node, Reading& reading)
        : PerNodePredicate({NodeKind::Alertmanager})
    {
        MapReader fields(node, "an “am.alert” predicate", reading);
        readNodes(fields);
        fields.stringMap("match", m_match);
        fields.choice("state", m_state, {"active", "suppressed", "unprocessed"});
        fields.strings("equal_on", m_equalOn);
        m_count.read(fields, reading);
        readExactNodeCount(fields);
        fields.finish();
    }

    std::vector<std::string> referencedNodes() const override
    {
        auto out = PerNodePredicate::referencedNodes();
        out.append_range(m_equalOn);
        return out;
    }

    std::optional<ExpectedWindow> expectedWindow(AnchorKind moment, const AlertingIntervals& intervals) const override
    {
        if (moment != AnchorKind::TargetStops)
            return std::nullopt;
        return ExpectedWindow{intervals.holdDuration, intervals.detectionDelayMax() + intervals.holdDuration};
    }

private:
    PredicateResult evaluateNode(const std::string& node, const EvidenceScope& scope, Evidence& evidence) const override
    {
        const auto* response = freshResponse(node, alertsPath, scope, evidence);
        if (!response)
            return PredicateResult::unknown();
        int count = 0;
        for (std::size_t i = 0; i < response->json.size(); ++i) {
            const auto& alert = response->json.at(i);
            const auto matches = hasLabels(alert["labels"], m_match, evidence);
            if (!matches)
                return PredicateResult::unknown();
            if (!*matches || (!m_state.empty() && alert["status"]["state"].text() != m_state))
                continue;
            const auto fingerprint = alert["fingerprint"].text();
            const auto equal =
                holdsOnOtherNodes(m_equalOn, alertsPath, scope, evidence, [&](const json::Value& alerts) {
                    return findElementWith(alerts, "fingerprint", fingerprint) != nullptr;
                });
            if (!equal)
                return PredicateResult::unknown();
            if (*equal && !m_count.isSet())
                return sinceArrival(fingerprint, node, scope, evidence);
            count += *equal ? 1 : 0;
        }
        return m_count.isSet() ? m_count.evaluate(count, *response) : PredicateResult::no();
    }

    static PredicateResult sinceArrival(
        const std::string& fingerprint, const std::string& node, const EvidenceScope& scope, const Evidence& evidence)
    {
        const auto* received = evidence.events().first(kind::alertReceived, scope.since,
            [&](const Event& e) { return e.node == node && field::fingerprint(e) == fingerprint; });
        return received ? PredicateResult::yes(received->at) : PredicateResult::yes(evidence.now());
    }

    std::map<std::string, std::string> m_match;
    std::string m_state;
    /// The Alertmanagers in the predicate's `equal_on` list. Each must also have the matched alert, with the same
    /// fingerprint.
    std::vector<std::string> m_equalOn;
    CountCondition m_count;
};

} // namespace

const PredicateKind amAlertPredicate{"am.alert", readPredicate<AmAlertPredicate>};

} // namespace halab::lab
