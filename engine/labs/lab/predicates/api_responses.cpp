#include "lab/predicates/api_responses.h"

#include "exercise/map_reader.h"

namespace halab::lab {

const ApiResponse* freshResponse(
    const std::string& node, const std::string& path, const EvidenceScope& scope, Evidence& evidence)
{
    const auto* response = evidence.sample(node, path);
    return response && response->status == 200 && response->requestedAt >= scope.notBefore ? response : nullptr;
}

std::optional<bool> holdsOnOtherNodes(const std::vector<std::string>& nodes, const std::string& path,
    const EvidenceScope& scope, Evidence& evidence, const std::function<bool(const json::Value&)>& holds)
{
    bool holdsOnAll = true;
    for (const auto& node : nodes) {
        if (node == "any")
            continue; // the caller's own node already satisfies "any"
        const auto* response = freshResponse(resolveName(node, evidence).value_or(node), path, scope, evidence);
        if (!response)
            return std::nullopt;
        holdsOnAll = holdsOnAll && holds(response->json);
    }
    return holdsOnAll;
}

std::optional<bool> hasLabels(
    const json::Value& labels, const std::map<std::string, std::string>& wanted, const Evidence& evidence)
{
    for (const auto& [name, text] : wanted) {
        const auto value = resolveValue(text, evidence);
        if (!value)
            return std::nullopt;
        if (labels[name].text() != *value)
            return false;
    }
    return true;
}

const json::Value* findElementWith(const json::Value& list, const char* key, const std::string& value)
{
    for (std::size_t i = 0; i < list.size(); ++i) {
        if (list.at(i)[key].text() == value)
            return &list.at(i);
    }
    return nullptr;
}

bool containsSilence(const json::Value& silences, const json::Value& silence)
{
    const auto* copy = findElementWith(silences, "id", silence["id"].text());
    if (!copy)
        return false;
    const auto& other = *copy;
    for (const auto* key : {"startsAt", "endsAt", "updatedAt", "createdBy", "comment"}) {
        if (silence[key].text() != other[key].text())
            return false;
    }
    const auto& matchers = silence["matchers"];
    const auto& otherMatchers = other["matchers"];
    if (silence["status"]["state"].text() != other["status"]["state"].text() || matchers.size() != otherMatchers.size())
        return false;
    for (std::size_t i = 0; i < matchers.size(); ++i) {
        const auto& x = matchers.at(i);
        const auto& y = otherMatchers.at(i);
        if (x["name"].text() != y["name"].text() || x["value"].text() != y["value"].text() ||
            x["isRegex"].boolOr(false) != y["isRegex"].boolOr(false) ||
            x["isEqual"].boolOr(true) != y["isEqual"].boolOr(true))
            return false;
    }
    return true;
}

void NumericComparison::read(MapReader& fields)
{
    fields.choice("op", m_op, {"==", "!=", "<", "<=", ">", ">="});
    fields.required("value");
    fields.number("value", m_value);
}

bool NumericComparison::holds(double number) const
{
    if (m_op == "==")
        return number == m_value;
    if (m_op == "!=")
        return number != m_value;
    if (m_op == "<")
        return number < m_value;
    if (m_op == "<=")
        return number <= m_value;
    if (m_op == ">")
        return number > m_value;
    return number >= m_value;
}

void CountCondition::read(MapReader& fields, Reading& reading)
{
    const auto* count = fields.optional("count");
    if (!count)
        return;
    MapReader inner(*count, "“count”", reading);
    m_comparison.emplace().read(inner);
    inner.finish();
}

PredicateResult CountCondition::evaluate(int count, const ApiResponse& response) const
{
    auto out = m_comparison->holds(count) ? PredicateResult::yes(response.requestedAt) : PredicateResult::no();
    out.templateValues["count"] = std::to_string(count);
    return out;
}

} // namespace halab::lab
