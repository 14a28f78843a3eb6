#include "alertmanager/notify/templated_value.h"

#include "alertmanager/config/free_form_value.h"
#include "base/yaml.h"

#include <map>
#include <string>
#include <utility>

namespace halab::alertmanager {

namespace {

/// Recursion limit: a template can expand to a list of templates that expand to lists. Upstream has no limit.
constexpr int renderDepthMax = 100;
/// Maximum number of templates rendered for one value. An alert's text can be a template that expands to two copies of
/// itself, so the work could otherwise grow exponentially.
constexpr int templatesPerValueMax = 500;

json::Value renderRecursively(const json::Value& value, Rendering& rendering, int depth, int& templatesLeft);

json::Value renderAndParse(const std::string& source, Rendering& rendering, int depth, int& templatesLeft)
{
    if (source.contains("{{") && templatesLeft-- <= 0) {
        templatesLeft = 0;
        return json::Value(source);
    }
    auto text = rendering.text(source);
    const auto parsed = yaml::load(text, "", yaml::Dialect::GoV2);
    if (!parsed)
        return json::Value(std::move(text));
    const auto value = parseFreeFormValue(*parsed);
    return value.string() ? json::Value(std::move(text))
                          : renderRecursively(value, rendering, depth + 1, templatesLeft);
}

json::Value renderRecursively(const json::Value& value, Rendering& rendering, int depth, int& templatesLeft)
{
    if (rendering.error() || depth > renderDepthMax)
        return {};
    if (const auto* text = value.string())
        return renderAndParse(*text, rendering, depth, templatesLeft);
    if (const auto* list = value.array()) {
        json::Value::Array items;
        for (const auto& item : *list)
            items.push_back(renderRecursively(item, rendering, depth + 1, templatesLeft));
        return json::Value(std::move(items));
    }
    const auto* object = value.object();
    if (!object)
        return value;
    std::map<std::string, json::Value> members;
    for (const auto& [name, member] : *object)
        members.insert_or_assign(rendering.text(name), renderRecursively(member, rendering, depth + 1, templatesLeft));
    return json::Value(json::Value::Object(members.begin(), members.end()));
}

} // namespace

json::Value renderValue(const json::Value& value, Rendering& rendering)
{
    int templatesLeft = templatesPerValueMax;
    return renderRecursively(value, rendering, 0, templatesLeft);
}

} // namespace halab::alertmanager
