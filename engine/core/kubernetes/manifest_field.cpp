#include "kubernetes/manifest_field.h"

#include "base/text.h"

#include <algorithm>
#include <charconv>
#include <set>

namespace halab::k8s {

ManifestField ManifestField::forUserDeployment(const yaml::Node* root, std::vector<ManifestError>& errors)
{
    static const yaml::Node missing;
    ManifestField field(root != nullptr ? *root : missing, errors);
    field.m_isForLab = false;
    return field;
}

bool ManifestField::hasTag(std::string_view tag) const
{
    if (!isSet() || yaml::tagOf(*m_node) == tag)
        return isSet();
    const std::string& text = m_node->scalar;
    return !m_isForLab && m_node->kind == yaml::Node::Kind::Scalar &&
        (tag == "!!str" ||
            (tag == "!!int" && !text.empty() && text.find_first_not_of("0123456789") == std::string::npos));
}

ManifestField ManifestField::operator[](const std::string& key) const
{
    ManifestField out = *this;
    out.m_node = nullptr;
    out.m_path += (m_path.empty() ? "" : ".") + key;
    if (m_node == nullptr)
        return out;
    for (const auto& member : m_node->members) {
        if (member.key.scalar != key)
            continue;
        out.m_node = &member.value;
        out.m_location = &member.key;
    }
    return out;
}

void ManifestField::reportError(const std::string& text) const
{
    m_errors->push_back({.line = m_location->line,
        .column = m_location->column,
        .message = m_path.empty() ? text : m_path + ": " + text});
}

void ManifestField::reportInvalid(const std::string& reason) const
{
    const auto value = isSet() ? m_node->scalar : std::string();
    reportError("Invalid value: " + (value.empty() ? "" : isNumber() ? value + ": " : '"' + value + "\": ") + reason);
}

bool ManifestField::expectTag(std::string_view tag, const std::string& typeDescription) const
{
    if (isSet() && !hasTag(tag))
        reportInvalid("must be " + typeDescription);
    return hasTag(tag);
}

void ManifestField::checkKeys(
    const std::vector<std::string>& keys, const std::vector<std::string>& deploymentKeys) const
{
    if (!expectTag("!!map", "a map of fields, without a dash before it"))
        return;
    std::set<std::string> seen;
    for (const auto& [key, value] : m_node->members) {
        const auto name = '"' + (*this)[key.scalar].m_path + '"';
        const bool isEmpty = value.isNull() || (value.scalar.empty() && value.members.empty() && value.items.empty());
        if (!m_isForLab && (isEmpty || key.part != 0 || std::ranges::contains(deploymentKeys, key.scalar)))
            continue;
        if (!std::ranges::contains(keys, key.scalar))
            m_errors->push_back({.line = key.line,
                .column = key.column,
                .message = "unknown field " + name,
                .unknownKey = key.scalar,
                .allowedKeys = keys});
        else if (!seen.insert(key.scalar).second)
            m_errors->push_back({.line = key.line, .column = key.column, .message = "duplicate field " + name});
    }
}

ManifestField ManifestField::required() const
{
    if (!isSet())
        reportError("Required value");
    return *this;
}

std::vector<ManifestField> ManifestField::items() const
{
    constexpr std::size_t itemsMax = 100;
    std::vector<ManifestField> out;
    if (!expectTag("!!seq", "a list, whose items begin with a dash"))
        return out;
    for (const auto& item : m_node->items) {
        if (out.size() == itemsMax) {
            reportError("Too many: this model takes at most " + std::to_string(itemsMax) + " items");
            break;
        }
        out.emplace_back(item, *m_errors).m_isForLab = m_isForLab;
        out.back().m_path = m_path + "[" + std::to_string(out.size() - 1) + "]";
    }
    return out;
}

std::string ManifestField::text() const { return expectTag("!!str", "a string") ? m_node->scalar : std::string(); }

std::vector<std::string> ManifestField::textItems() const
{
    std::vector<std::string> out;
    for (const ManifestField& item : items())
        out.push_back(item.text());
    return out;
}

std::map<std::string, std::string> ManifestField::textMap() const
{
    std::map<std::string, std::string> out;
    if (expectTag("!!map", "a map of names and values"))
        for (const auto& member : m_node->members)
            out[member.key.scalar] = (*this)[member.key.scalar].text();
    return out;
}

int ManifestField::number(int defaultValue, int min, int max) const
{
    if (!expectTag("!!int", "a whole number, without a unit"))
        return defaultValue;
    int out = 0;
    const auto* end = m_node->scalar.data() + m_node->scalar.size();
    const auto parsed = std::from_chars(m_node->scalar.data(), end, out);
    if (parsed.ec == std::errc{} && parsed.ptr == end && out >= min && out <= max)
        return out;
    reportInvalid(min == max
            ? "must be " + std::to_string(min)
            : "must be between " + std::to_string(min) + " and " + std::to_string(max) + ", inclusive");
    return defaultValue;
}

std::string ManifestField::choice(const std::vector<std::string>& choices) const
{
    auto out = text();
    if (std::ranges::contains(choices, out))
        return out;
    if (isSet())
        reportError("Unsupported value: \"" + out + "\": this model supports \"" + joined(choices, "\", \"") + '"');
    return choices.front();
}

} // namespace halab::k8s
