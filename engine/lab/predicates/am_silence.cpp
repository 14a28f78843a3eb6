// The predicate `am.silence: {at, match, covers, state, origin, equal_on, count, exactly}`: true if an Alertmanager has
// a matching silence.

#include "host/vocabulary.h"
#include "lab/predicates/answers.h"
#include "lab/predicates/of_nodes.h"
#include "lab/predicates/table.h"
#include "model/matcher.h"

namespace halab::lab {

namespace am_silence_detail {

/// Returns true if `matchers` has a positive matcher for each name and value in `wanted`.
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

Result<model::Matcher> matcherOf(const json::Value& written)
{
    using Type = model::Matcher::Type;
    const bool isRegex = written["isRegex"].boolOr(false);
    const auto positive = isRegex ? Type::Regex : Type::Equal, negative = isRegex ? Type::NotRegex : Type::NotEqual;
    return model::Matcher::make(
        written["isEqual"].boolOr(true) ? positive : negative, written["name"].text(), written["value"].text());
}

/// Returns true if `matchers` would silence an alert with exactly these labels, however they are written.
bool covers(const json::Value& matchers, const std::map<std::string, std::string>& labels, const Evidence& evidence)
{
    for (std::size_t i = 0; i < matchers.size(); ++i) {
        const auto matcher = matcherOf(matchers.at(i));
        if (!matcher)
            return false;
        const auto label = labels.find(matcher->name());
        const auto text = label == labels.end() ? std::string() : label->second;
        if (!matcher->matches(std::string_view(resolveValue(text, evidence).value_or(text))))
            return false;
    }
    return true;
}

/// Returns when the silence reached `state` on `node` according to the trace, or the current time if the trace does not
/// show it.
Time since(const std::string& id, const std::string& state, const std::string& node, const Evidence& evidence)
{
    const auto isIt = [&](const Event& e) { return e.node == node && e.fieldText("id") == id; };
    Time at = zeroTime;
    const bool expired = state == "expired";
    for (const auto* kind : {kind::silenceCreated, kind::silenceMerged, kind::silenceExpired, kind::silenceUpdated}) {
        if (kind == kind::silenceExpired && !expired)
            continue;
        const auto* event = expired ? evidence.events().last(kind, isIt) : evidence.events().first(kind, 0, isIt);
        if (event && (at == zeroTime || (expired ? event->at > at : event->at < at)))
            at = event->at;
    }
    return at == zeroTime ? evidence.now() : at;
}

class AmSilence final : public OfNodes {
public:
    AmSilence(const yaml::Node& node, Reading& reading)
        : OfNodes({NodeKind::Alertmanager})
    {
        MapReader fields(node, "an “am.silence” predicate", reading);
        readNodes(fields);
        fields.stringMap("match", m_match);
        fields.stringMap("covers", m_covers);
        fields.choice("state", m_state, {"active", "pending", "expired"});
        fields.string("origin", m_origin);
        fields.strings("equal_on", m_equalOn);
        m_count.read(fields, reading);
        readExactly(fields);
        fields.finish();
    }

    std::vector<std::string> names() const override
    {
        auto out = OfNodes::names();
        out.insert(out.end(), m_equalOn.begin(), m_equalOn.end());
        if (!m_origin.empty())
            out.push_back(m_origin);
        return out;
    }

private:
    Finding ofNode(const std::string& node, const Scope& scope, Evidence& evidence) const override
    {
        const auto* sample = freshAnswer(node, silencesPath, scope, evidence);
        if (!sample)
            return Finding::unknown();
        int count = 0;
        for (std::size_t i = 0; i < sample->json.size(); ++i) {
            const auto& one = sample->json.at(i);
            if (!isWanted(one, evidence))
                continue;
            const auto equal = isEqualOnOthers(one, scope, evidence);
            if (!equal)
                return Finding::unknown();
            if (*equal && !m_count.isAsked())
                return Finding::yes(since(one["id"].text(), m_state, node, evidence));
            count += *equal ? 1 : 0;
        }
        return m_count.isAsked() ? m_count.judge(count, *sample) : Finding::no();
    }

    bool isWanted(const json::Value& silence, const Evidence& evidence) const
    {
        if (!hasMatchers(silence["matchers"], m_match, evidence))
            return false;
        if (!m_covers.empty() && !covers(silence["matchers"], m_covers, evidence))
            return false;
        if (!m_state.empty() && silence["status"]["state"].text() != m_state)
            return false;
        if (m_origin.empty())
            return true;
        const auto id = silence["id"].text();
        const auto* created =
            evidence.events().first(kind::silenceCreated, 0, [&](const Event& e) { return e.fieldText("id") == id; });
        return created && isNamed(created->node, m_origin, evidence);
    }

    /// Returns whether all `equal_on` nodes have an identical silence, or std::nullopt until each of them has
    /// responded.
    std::optional<bool> isEqualOnOthers(const json::Value& silence, const Scope& scope, Evidence& evidence) const
    {
        bool equal = true;
        for (const auto& other : m_equalOn) {
            if (other == "any")
                continue; // this node already satisfies "any"
            const auto* theirs =
                freshAnswer(resolveName(other, evidence).value_or(other), silencesPath, scope, evidence);
            if (!theirs)
                return std::nullopt;
            const auto* copy = elementWith(theirs->json, "id", silence["id"].text());
            equal = equal && copy && isSameSilence(silence, *copy);
        }
        return equal;
    }

    std::map<std::string, std::string> m_match, m_covers;
    std::string m_state, m_origin;
    /// Nodes that must have an identical silence.
    std::vector<std::string> m_equalOn;
    HeldCount m_count;
};

} // namespace am_silence_detail

const PredicateKind amSilencePredicate{"am.silence", readPredicate<am_silence_detail::AmSilence>};

} // namespace halab::lab
