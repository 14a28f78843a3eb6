// The predicate `am.silence: {at, match, covers, state, origin, equal_on, count, exactly}`: true if an Alertmanager has
// a matching silence.

#include "host/vocabulary.h"
#include "lab/predicates/api_responses.h"
#include "lab/predicates/per_node_predicate.h"
#include "lab/predicates/table.h"
#include "model/matcher.h"

namespace halab::lab {

namespace {

/// Returns true if a silence's `matchers` include an = or =~ matcher for every label name and value in `wanted`.
/// Regular expressions are compared as text, not evaluated.
bool hasMatchers(
    const json::Value& matchers, const std::map<std::string, std::string>& wanted, const Evidence& evidence)
{
    for (const auto& [name, text] : wanted) {
        const auto value = resolveValue(text, evidence).value_or(text);
        bool found = false;
        for (std::size_t i = 0; i < matchers.size(); ++i) {
            const auto& matcher = matchers.at(i);
            found = found ||
                (matcher["name"].text() == name && matcher["value"].text() == value && matcher["isEqual"].boolOr(true));
        }
        if (!found)
            return false;
    }
    return true;
}

Result<model::Matcher> matcherFromJson(const json::Value& object)
{
    using Type = model::Matcher::Type;
    const bool isRegex = object["isRegex"].boolOr(false);
    const auto positive = isRegex ? Type::Regex : Type::Equal, negative = isRegex ? Type::NotRegex : Type::NotEqual;
    return model::Matcher::make(
        object["isEqual"].boolOr(true) ? positive : negative, object["name"].text(), object["value"].text());
}

/// Returns true if `matchers` would silence an alert with exactly these labels. Unlike hasMatchers(), this evaluates
/// the matchers.
bool matchersCoverLabels(
    const json::Value& matchers, const std::map<std::string, std::string>& labels, const Evidence& evidence)
{
    for (std::size_t i = 0; i < matchers.size(); ++i) {
        const auto matcher = matcherFromJson(matchers.at(i));
        if (!matcher)
            return false;
        const auto label = labels.find(matcher->name());
        const auto text = label == labels.end() ? std::string() : label->second;
        if (!matcher->matches(std::string_view(resolveValue(text, evidence).value_or(text))))
            return false;
    }
    return true;
}

/// Estimates from the trace when the silence reached `state` on `node`. Uses the silence's last event for "expired",
/// and its first event for any other state. Returns the current time if there is no such event.
Time silenceStateSince(
    const std::string& id, const std::string& state, const std::string& node, const Evidence& evidence)
{
    const auto isAboutSilence = [&](const Event& e) { return e.node == node && e.fieldText("id") == id; };
    Time at = zeroTime;
    const bool expired = state == "expired";
    for (const auto* kind : {kind::silenceCreated, kind::silenceMerged, kind::silenceExpired, kind::silenceUpdated}) {
        if (kind == kind::silenceExpired && !expired)
            continue;
        const auto* event =
            expired ? evidence.events().last(kind, isAboutSilence) : evidence.events().first(kind, 0, isAboutSilence);
        if (event && (at == zeroTime || (expired ? event->at > at : event->at < at)))
            at = event->at;
    }
    return at == zeroTime ? evidence.now() : at;
}

class AmSilencePredicate final : public PerNodePredicate {
public:
    AmSilencePredicate(const yaml::Node& node, Reading& reading)
        : PerNodePredicate({NodeKind::Alertmanager},
              {kind::silenceCreated, kind::silenceUpdated, kind::silenceExpired, kind::silenceMerged})
    {
        MapReader fields(node, "an “am.silence” predicate", reading);
        readNodes(fields);
        fields.stringMap("match", m_match);
        fields.stringMap("covers", m_coveredLabels);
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
        out.insert(out.end(), m_equalOn.begin(), m_equalOn.end());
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
            const auto equal = isEqualOnOtherNodes(silence, scope, evidence);
            if (!equal)
                return PredicateResult::unknown();
            if (*equal && !m_count.isSet())
                return PredicateResult::yes(silenceStateSince(silence["id"].text(), m_state, node, evidence));
            count += *equal ? 1 : 0;
        }
        return m_count.isSet() ? m_count.evaluate(count, *response) : PredicateResult::no();
    }

    bool matchesSilence(const json::Value& silence, const Evidence& evidence) const
    {
        if (!hasMatchers(silence["matchers"], m_match, evidence))
            return false;
        if (!m_coveredLabels.empty() && !matchersCoverLabels(silence["matchers"], m_coveredLabels, evidence))
            return false;
        if (!m_state.empty() && silence["status"]["state"].text() != m_state)
            return false;
        if (m_originNode.empty())
            return true;
        const auto id = silence["id"].text();
        const auto* created =
            evidence.events().first(kind::silenceCreated, 0, [&](const Event& e) { return e.fieldText("id") == id; });
        return created && isNamed(created->node, m_originNode, evidence);
    }

    /// Returns whether all `equal_on` nodes have an identical silence. Returns std::nullopt if any of these nodes has
    /// not responded yet.
    std::optional<bool> isEqualOnOtherNodes(
        const json::Value& silence, const EvidenceScope& scope, Evidence& evidence) const
    {
        bool equal = true;
        for (const auto& other : m_equalOn) {
            if (other == "any")
                continue; // this node already satisfies "any"
            const auto* otherResponse =
                freshResponse(resolveName(other, evidence).value_or(other), silencesPath, scope, evidence);
            if (!otherResponse)
                return std::nullopt;
            const auto* copy = findElementWith(otherResponse->json, "id", silence["id"].text());
            equal = equal && copy && isSameSilence(silence, *copy);
        }
        return equal;
    }

    std::map<std::string, std::string> m_match, m_coveredLabels;
    std::string m_state, m_originNode;
    /// Nodes that must have an identical silence.
    std::vector<std::string> m_equalOn;
    CountCondition m_count;
};

} // namespace

const PredicateKind amSilencePredicate{"am.silence", readPredicate<AmSilencePredicate>};

} // namespace halab::lab
