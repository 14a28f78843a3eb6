// The predicate `am.alert: {at, match, state, equal_on, count, exactly}`: true if an Alertmanager has a matching alert.

#include "exercise/intervals.h"
#include "host/vocabulary.h"
#include "lab/predicates/answers.h"
#include "lab/predicates/of_nodes.h"
#include "lab/predicates/table.h"

namespace halab::lab {

namespace am_alert_detail {

constexpr char alertsPath[] = "/api/v2/alerts";

class AmAlert final : public OfNodes {
public:
    AmAlert(const yaml::Node& node, Reading& reading)
        : OfNodes({NodeKind::Alertmanager})
    {
        MapReader fields(node, "an “am.alert” predicate", reading);
        readNodes(fields);
        fields.stringMap("match", m_match);
        fields.choice("state", m_state, {"active", "suppressed", "unprocessed"});
        fields.strings("equal_on", m_equalOn);
        m_count.read(fields, reading);
        readExactly(fields);
        fields.finish();
    }

    std::vector<std::string> names() const override
    {
        auto out = OfNodes::names();
        out.insert(out.end(), m_equalOn.begin(), m_equalOn.end());
        return out;
    }

    std::optional<Span> expected(Moment moment, const Intervals& in) const override
    {
        if (moment != Moment::TargetEnds)
            return std::nullopt;
        return Span{in.hold, in.seen() + in.hold};
    }

private:
    Finding ofNode(const std::string& node, const Scope& scope, Evidence& evidence) const override
    {
        const auto* sample = freshAnswer(node, alertsPath, scope, evidence);
        if (!sample)
            return Finding::unknown();
        int count = 0;
        for (std::size_t i = 0; i < sample->json.size(); ++i) {
            const auto& one = sample->json.at(i);
            const auto matches = hasLabels(one["labels"], m_match, evidence);
            if (!matches)
                return Finding::unknown();
            if (!*matches || (!m_state.empty() && one["status"]["state"].text() != m_state))
                continue;
            const auto fingerprint = one["fingerprint"].text();
            const auto equal = isOnOthers(fingerprint, scope, evidence);
            if (!equal)
                return Finding::unknown();
            if (*equal && !m_count.isAsked())
                return Finding::yes(since(fingerprint, node, scope, evidence));
            count += *equal ? 1 : 0;
        }
        return m_count.isAsked() ? m_count.judge(count, *sample) : Finding::no();
    }

    /// Returns whether all `equal_on` nodes have the alert, or std::nullopt until each of them has responded.
    std::optional<bool> isOnOthers(const std::string& fingerprint, const Scope& scope, Evidence& evidence) const
    {
        bool equal = true;
        for (const auto& other : m_equalOn) {
            if (other == "any")
                continue; // this node already satisfies "any"
            const auto* theirs = freshAnswer(resolveName(other, evidence).value_or(other), alertsPath, scope, evidence);
            if (!theirs)
                return std::nullopt;
            equal = equal && elementWith(theirs->json, "fingerprint", fingerprint);
        }
        return equal;
    }

    static Time since(
        const std::string& fingerprint, const std::string& node, const Scope& scope, const Evidence& evidence)
    {
        const auto* received = evidence.events().first(kind::alertReceived, scope.since,
            [&](const Event& e) { return e.node == node && e.fieldText("fingerprint") == fingerprint; });
        return received ? received->at : evidence.now();
    }

    std::map<std::string, std::string> m_match;
    std::string m_state;
    /// Nodes that must have the same alert.
    std::vector<std::string> m_equalOn;
    HeldCount m_count;
};

} // namespace am_alert_detail

const PredicateKind amAlertPredicate{"am.alert", readPredicate<am_alert_detail::AmAlert>};

} // namespace halab::lab
