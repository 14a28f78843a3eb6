#include "lab/predicates/answers.h"

#include "exercise/map_reader.h"

namespace halab::lab {

const Sample* freshAnswer(const std::string& node, const std::string& path, const Scope& scope, Evidence& evidence)
{
    const auto* sample = evidence.sample(node, path);
    return sample && sample->status == 200 && sample->askedAt >= scope.notBefore ? sample : nullptr;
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

const json::Value* elementWith(const json::Value& list, const char* key, const std::string& value)
{
    for (std::size_t i = 0; i < list.size(); ++i) {
        if (list.at(i)[key].text() == value)
            return &list.at(i);
    }
    return nullptr;
}

bool isSameSilence(const json::Value& one, const json::Value& other)
{
    for (const auto* key : {"id", "startsAt", "endsAt", "updatedAt", "createdBy", "comment"}) {
        if (one[key].text() != other[key].text())
            return false;
    }
    const auto& matchers = one["matchers"];
    const auto& theirs = other["matchers"];
    if (one["status"]["state"].text() != other["status"]["state"].text() || matchers.size() != theirs.size())
        return false;
    for (std::size_t i = 0; i < matchers.size(); ++i) {
        const auto& x = matchers.at(i);
        const auto& y = theirs.at(i);
        if (x["name"].text() != y["name"].text() || x["value"].text() != y["value"].text() ||
            x["isRegex"].boolOr(false) != y["isRegex"].boolOr(false) ||
            x["isEqual"].boolOr(true) != y["isEqual"].boolOr(true))
            return false;
    }
    return true;
}

void Comparison::read(MapReader& fields)
{
    fields.choice("op", m_op, {"==", "!=", "<", "<=", ">", ">="});
    fields.required("value");
    fields.number("value", m_value);
}

bool Comparison::holds(double number) const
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

void HeldCount::read(MapReader& fields, Reading& reading)
{
    const auto* count = fields.optional("count");
    if (!count)
        return;
    MapReader inner(*count, "“count”", reading);
    m_wanted.emplace().read(inner);
    inner.finish();
}

Finding HeldCount::judge(int count, const Sample& sample) const
{
    auto out = m_wanted->holds(count) ? Finding::yes(sample.askedAt) : Finding::no();
    out.facts["count"] = std::to_string(count);
    return out;
}

} // namespace halab::lab
