#include "alertmanager/config/free_form_value.h"

#include "alertmanager/config/schema.h"
#include "alertmanager/config/yaml_lines.h"
#include "base/gotext.h"

#include <cmath>
#include <map>

namespace halab::alertmanager {

namespace {

json::Value parseFreeFormScalar(const yaml::Node& node)
{
    yaml::Complaints unused{""};
    const auto tag = yaml::tagOf(node);
    if (tag == "!!bool")
        return json::Value(yaml::toBool(node, unused).value_or(false));
    constexpr double exactMax = 9'007'199'254'740'992; // Larger integers would lose digits in a double.
    if (tag == "!!int" && std::fabs(yaml::toNumber(node, unused).value_or(0)) >= exactMax)
        return json::Value(node.scalar);
    if (tag == "!!int" || tag == "!!float")
        return json::Value(yaml::toNumber(node, unused).value_or(0));
    return tag == "!!null" ? json::Value() : json::Value(node.scalar); // Timestamps also remain strings.
}

std::string formatYamlNumber(double number)
{
    constexpr double exactMax = 9'007'199'254'740'992; // Integers up to this are printed without an exponent.
    if (std::floor(number) == number && std::fabs(number) <= exactMax)
        return std::to_string(static_cast<long long>(number));
    return goFormatG(number);
}

void appendYamlMembers(std::string& out, const json::Value::Object& object, int indent)
{
    for (const auto& [key, value] : object) {
        out += pad(indent) + yaml::quoteScalar(key) + ":";
        appendFreeFormYaml(out, value, indent);
    }
}

std::string formatYamlListItem(const json::Value& value, int indent)
{
    std::string out;
    if (const auto* object = value.object(); object && !object->empty()) {
        appendYamlMembers(out, *object, indent + 2);
        return asListItem(std::move(out), indent);
    }
    if (const auto* list = value.array(); list && !list->empty()) {
        for (const auto& item : *list)
            out += formatYamlListItem(item, indent + 2);
        return asListItem(std::move(out), indent);
    }
    out = pad(indent) + "-";
    appendFreeFormYaml(out, value, indent);
    return out;
}

} // namespace

json::Value parseFreeFormValue(const yaml::Node& node)
{
    if (node.kind == yaml::Node::Kind::Sequence) {
        json::Value::Array list;
        for (const auto& item : node.items)
            list.push_back(parseFreeFormValue(item));
        return json::Value(std::move(list));
    }
    if (node.kind != yaml::Node::Kind::Map)
        return parseFreeFormScalar(node);
    std::map<std::string, json::Value> sorted; // The last of duplicate keys wins.
    for (const auto& [key, value] : node.members)
        sorted.insert_or_assign(std::string(key.text()), parseFreeFormValue(value));
    return json::Value(json::Value::Object(sorted.begin(), sorted.end()));
}

void appendFreeFormYaml(std::string& out, const json::Value& value, int indent)
{
    if (const auto* object = value.object()) {
        out += object->empty() ? " {}\n" : "\n";
        appendYamlMembers(out, *object, indent + 2);
    } else if (const auto* list = value.array()) {
        out += list->empty() ? " []\n" : "\n";
        for (const auto& item : *list)
            out += formatYamlListItem(item, indent);
    } else if (const auto* text = value.string()) {
        appendText(out += ' ', *text, indent + 2);
    } else if (const auto* number = value.number()) {
        out += " " + formatYamlNumber(*number) + "\n";
    } else {
        out += value.isNull() ? " null\n" : *value.boolean() ? " true\n" : " false\n";
    }
}

} // namespace halab::alertmanager
