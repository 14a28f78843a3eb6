#include "kubernetes/field.h"

#include "base/text.h"

#include <algorithm>
#include <charconv>
#include <set>

namespace halab::k8s {

Field Field::ofDeployment(const yaml::Node* root, std::vector<Mistake>& mistakes)
{
    static const yaml::Node missing;
    Field field(root != nullptr ? *root : missing, mistakes);
    field.m_isForLab = false;
    return field;
}

bool Field::hasTag(std::string_view tag) const
{
    if (!isGiven() || yaml::tagOf(*m_node) == tag)
        return isGiven();
    const std::string& text = m_node->scalar;
    return !m_isForLab && m_node->kind == yaml::Node::Kind::Scalar &&
        (tag == "!!str" ||
            (tag == "!!int" && !text.empty() && text.find_first_not_of("0123456789") == std::string::npos));
}

Field Field::operator[](const std::string& key) const
{
    Field out = *this;
    out.m_node = nullptr;
    out.m_path += (m_path.empty() ? "" : ".") + key;
    if (m_node == nullptr)
        return out;
    for (const auto& member : m_node->members) {
        if (member.key.scalar != key)
            continue;
        out.m_node = &member.value;
        out.m_place = &member.key;
    }
    return out;
}

void Field::complain(const std::string& text) const
{
    m_mistakes->push_back(
        {.line = m_place->line, .column = m_place->column, .text = m_path.empty() ? text : m_path + ": " + text});
}

void Field::invalid(const std::string& why) const
{
    const auto value = isGiven() ? m_node->scalar : std::string();
    complain("Invalid value: " + (value.empty() ? "" : isNumber() ? value + ": " : '"' + value + "\": ") + why);
}

bool Field::is(std::string_view tag, const std::string& wanted) const
{
    if (isGiven() && !hasTag(tag))
        invalid("must be " + wanted);
    return hasTag(tag);
}

void Field::knows(const std::vector<std::string>& keys, const std::vector<std::string>& deploymentKeys) const
{
    if (!is("!!map", "a map of fields, without a dash before it"))
        return;
    std::set<std::string> seen;
    for (const auto& [key, value] : m_node->members) {
        const auto name = '"' + (*this)[key.scalar].m_path + '"';
        const bool isEmpty = value.isNull() || (value.scalar.empty() && value.members.empty() && value.items.empty());
        if (!m_isForLab && (isEmpty || key.part != 0 || std::ranges::count(deploymentKeys, key.scalar) > 0))
            continue;
        if (std::ranges::count(keys, key.scalar) == 0)
            m_mistakes->push_back({.line = key.line,
                .column = key.column,
                .text = "unknown field " + name,
                .key = key.scalar,
                .known = keys});
        else if (!seen.insert(key.scalar).second)
            m_mistakes->push_back({.line = key.line, .column = key.column, .text = "duplicate field " + name});
    }
}

Field Field::required() const
{
    if (!isGiven())
        complain("Required value");
    return *this;
}

std::vector<Field> Field::items() const
{
    constexpr std::size_t itemsMax = 100;
    std::vector<Field> out;
    if (!is("!!seq", "a list, whose items begin with a dash"))
        return out;
    for (const auto& item : m_node->items) {
        if (out.size() == itemsMax) {
            complain("Too many: this model takes at most " + std::to_string(itemsMax) + " items");
            break;
        }
        out.emplace_back(item, *m_mistakes).m_isForLab = m_isForLab;
        out.back().m_path = m_path + "[" + std::to_string(out.size() - 1) + "]";
    }
    return out;
}

std::string Field::text() const { return is("!!str", "a string") ? m_node->scalar : std::string(); }

std::vector<std::string> Field::textItems() const
{
    std::vector<std::string> out;
    for (const Field& item : items())
        out.push_back(item.text());
    return out;
}

std::map<std::string, std::string> Field::texts() const
{
    std::map<std::string, std::string> out;
    if (is("!!map", "a map of names and values"))
        for (const auto& member : m_node->members)
            out[member.key.scalar] = (*this)[member.key.scalar].text();
    return out;
}

int Field::number(int usual, int min, int max) const
{
    if (!is("!!int", "a whole number, without a unit"))
        return usual;
    int out = 0;
    const auto* end = m_node->scalar.data() + m_node->scalar.size();
    const auto read = std::from_chars(m_node->scalar.data(), end, out);
    if (read.ec == std::errc{} && read.ptr == end && out >= min && out <= max)
        return out;
    invalid(min == max ? "must be " + std::to_string(min)
                       : "must be between " + std::to_string(min) + " and " + std::to_string(max) + ", inclusive");
    return usual;
}

std::string Field::choice(const std::vector<std::string>& choices) const
{
    auto out = text();
    if (std::ranges::count(choices, out) > 0)
        return out;
    if (isGiven())
        complain("Unsupported value: \"" + out + "\": this model supports \"" + joined(choices, "\", \"") + '"');
    return choices.front();
}

} // namespace halab::k8s
